package dev.akkad.build;

import dev.akkad.member.runtime.config.BinaryConfig;
import dev.akkad.member.runtime.config.ConfigFiles;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Applies {@link PlainLambdas} and {@link BareScala} to jars, in place, and adds the parsed {@link ConfigFiles}
 * to akkad's own. The same jars give the same bytes.
 */
public final class JarRewriter {
    /**
     * The comment of a rewritten jar. The Apache licence asks for it, and a later build skips the jar by it, so it must
     * change whenever the rewriting of a library does.
     */
    static final String NOTICE =
            "Modified for akkad: lambdas are not serializable, and metadata is removed. See akkad's NOTICE.";

    private JarRewriter() {}

    public static void main(String[] jars) throws IOException {
        for (String jar : jars) {
            rewrite(Path.of(jar));
        }
    }

    static void rewrite(Path jar) throws IOException {
        Path part = jar.resolveSibling(jar.getFileName() + ".part");
        try (ZipFile in = new ZipFile(jar.toFile())) {
            if (NOTICE.equals(in.getComment())) {
                return;
            }
            try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(part)))) {
                out.setComment(NOTICE);
                for (ZipEntry entry : Collections.list(in.entries())) {
                    copy(in, entry, out);
                }
                ZipEntry overrides = in.getEntry("akkad-member.conf");
                if (overrides != null) {
                    addConfig(jar, overrides.getTimeLocal(), out);
                }
            }
        }
        // A new file, because a running member may have the old one open.
        Files.move(part, jar, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Parses the files on the class path that the jar's manifest names. */
    private static void addConfig(Path jar, LocalDateTime time, ZipOutputStream out) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            for (ConfigFiles files : ConfigFiles.values()) {
                ZipEntry entry = new ZipEntry(files.entry());
                entry.setTimeLocal(time);
                out.putNextEntry(entry);
                out.write(BinaryConfig.encode(files.parse(loader)));
            }
        }
    }

    /** Scala's library has 2,900 of them, which Java would parse before {@code main}. */
    private static byte[] withoutEmptySections(byte[] file) throws IOException {
        Manifest manifest = new Manifest(new ByteArrayInputStream(file));
        if (!manifest.getEntries().values().removeIf(Attributes::isEmpty)) {
            return file;
        }
        ByteArrayOutputStream shorter = new ByteArrayOutputStream();
        manifest.write(shorter);
        return shorter.toByteArray();
    }

    private static void copy(ZipFile in, ZipEntry entry, ZipOutputStream out) throws IOException {
        ZipEntry copy = new ZipEntry(entry);
        // With these two, the stream computes sizes and checksum anew.
        copy.setMethod(ZipEntry.DEFLATED);
        copy.setCompressedSize(-1);
        out.putNextEntry(copy);
        try (InputStream content = in.getInputStream(entry)) {
            byte[] bytes = content.readAllBytes();
            if (entry.getName().endsWith(".class")) {
                bytes = BareScala.rewrite(PlainLambdas.rewrite(bytes));
            } else if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                bytes = withoutEmptySections(bytes);
            }
            out.write(bytes);
        }
    }
}
