package dev.akkad.api.console;

import dev.akkad.base.Bytes;
import dev.akkad.base.net.http.HttpExchange;
import dev.akkad.base.net.http.RequestHead;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** The page's static files, from the class path. Each is compressed when it is first asked for. Used on the loop. */
public final class Assets {
    /** htm with Preact, from the jar in which it is published. */
    private static final String LIBRARY = "/META-INF/resources/_static/htm/3.1.1/preact/standalone.module.js";

    private static final Pattern NAME = Pattern.compile("/((?:lib/|stories/)?[a-z-]+\\.(html|css|js|jsonl|svg))");
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html",
            "css",
            "text/css",
            "js",
            "text/javascript",
            "jsonl",
            "application/x-ndjson",
            "svg",
            "image/svg+xml");
    private static final Set<String> OF_LAB = Set.of("/lab.js", "/playground.html", "/playground.js", "/client.js");
    private static final int NOT_MODIFIED = 304;

    private record Asset(String type, String tag, Bytes plain, Bytes compressed) {}

    private final Map<String, Asset> loaded = new HashMap<>();
    private final String index;
    private final boolean hasLab;

    /** @param index the path of the document that {@code /} stands for */
    public Assets(String index, boolean hasLab) {
        this.index = index;
        this.hasLab = hasLab;
    }

    public void serve(HttpExchange exchange) {
        RequestHead request = exchange.head();
        Asset asset = loaded.computeIfAbsent(request.path().equals("/") ? index : request.path(), this::load);
        if (asset == null) {
            exchange.setHeader("Content-Type", "text/plain").respond(Exchange.NOT_FOUND, "Not found.\n");
            return;
        }
        exchange.setHeader("ETag", asset.tag())
                .setHeader("Cache-Control", "no-cache")
                .setHeader("Vary", "Accept-Encoding");
        if (asset.tag().equals(request.header("If-None-Match"))) {
            exchange.respond(NOT_MODIFIED, "");
            return;
        }
        boolean compresses = String.valueOf(request.header("Accept-Encoding")).contains("gzip");
        if (compresses) {
            exchange.setHeader("Content-Encoding", "gzip");
        }
        exchange.setHeader("Content-Type", asset.type() + "; charset=utf-8")
                .respond(Exchange.OK, (compresses ? asset.compressed() : asset.plain()).unsafeArray());
    }

    private @Nullable Asset load(String path) {
        Matcher name = NAME.matcher(path);
        if (!name.matches() || (OF_LAB.contains(path) && !hasLab)) {
            return null;
        }
        try (InputStream in = Assets.class.getResourceAsStream(path.equals("/preact.js") ? LIBRARY : name.group(1))) {
            if (in == null) {
                return null;
            }
            byte[] plain = in.readAllBytes();
            ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(compressed)) {
                out.write(plain);
            }
            CRC32C sum = new CRC32C();
            sum.update(plain);
            return new Asset(
                    Objects.requireNonNull(TYPES.get(name.group(2))),
                    "W/\"" + Long.toHexString(sum.getValue()) + "\"",
                    Bytes.wrap(plain),
                    Bytes.wrap(compressed.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
