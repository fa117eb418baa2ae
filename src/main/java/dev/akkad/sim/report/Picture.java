package dev.akkad.sim.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.JsonOutput;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/**
 * Writes a trace and the web console's player into one HTML file, which needs no server and no network.
 *
 * <p>The modules stay as they are, except that they import each other through an import map of data URLs. The trace is
 * in base64, so nothing that a user has written is ever parsed as HTML.
 */
public final class Picture {
    private static final String CONSOLE = "/dev/akkad/api/console/";
    private static final String LIBRARY = "/META-INF/resources/_static/htm/3.1.1/preact/standalone.module.js";
    private static final Pattern IMPORT = Pattern.compile("from '\\./([a-z-]+\\.js)';");
    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy"
              content="default-src 'none'; script-src data: 'sha256-%s'; style-src data:; base-uri 'none'">
            <title>akkad</title>
            <link rel="stylesheet" href="%s">
            <script type="importmap">%s</script>
            <script type="module" src="data:text/javascript,import'picture.js'"></script>
            <body>
            <noscript>This file needs JavaScript.</noscript>
            <div id="app" class="alone"></div>
            <script id="trace" type="application/gzip">
            """;

    private Picture() {}

    /** @param trace as {@link TraceFile} writes it */
    public static void write(Path trace, Path picture) throws IOException {
        Map<String, String> modules = new TreeMap<>();
        addModule("picture.js", modules);
        String imports = modules.entrySet().stream()
                .map(module ->
                        JsonOutput.PLAIN.quote(module.getKey()) + ":" + JsonOutput.PLAIN.quote(module.getValue()))
                .collect(Collectors.joining(",", "{\"imports\":{", "}}"));
        String style = dataUrl("css", read("page.css") + read("cluster.css") + read("player.css"));
        ByteArrayOutputStream events = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(events)) {
            Files.copy(trace, out);
        }
        Files.writeString(
                picture,
                HEAD.formatted(sha256(imports), style, imports) + base64(events.toByteArray()) + "</script>\n");
    }

    private static void addModule(String name, Map<String, String> modules) throws IOException {
        if (!modules.containsKey(name)) {
            String source = read(name);
            modules.put(name, dataUrl("javascript", IMPORT.matcher(source).replaceAll("from '$1';")));
            for (MatchResult imported : IMPORT.matcher(source).results().toList()) {
                addModule(imported.group(1), modules);
            }
        }
    }

    private static String read(String name) throws IOException {
        try (InputStream in = Picture.class.getResourceAsStream(name.equals("preact.js") ? LIBRARY : CONSOLE + name)) {
            if (in == null) {
                throw new FileNotFoundException(name + " is missing from akkad's jars");
            }
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static String dataUrl(String type, String text) {
        return "data:text/" + type + ";charset=utf-8;base64," + base64(text.getBytes(UTF_8));
    }

    private static String sha256(String text) {
        try {
            return base64(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
