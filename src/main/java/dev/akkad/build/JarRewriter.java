package dev.akkad.build;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Applies {@link PlainLambdas} and {@link BareConfig} to jars, in place. The same jar gives the same bytes. */
public final class JarRewriter {
    /** The comment of a rewritten jar. The Apache licence asks for it, and a later build skips the jar by it. */
    static final String NOTICE =
            "Modified for akkad: lambdas are not serializable, settings lack comments. See akkad's NOTICE.";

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
            }
        }
        // A new file, because a running member may have the old one open.
        Files.move(part, jar, StandardCopyOption.ATOMIC_MOVE);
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
                bytes = PlainLambdas.rewrite(bytes);
            } else if (entry.getName().endsWith(".conf")) {
                bytes = BareConfig.rewrite(bytes);
            }
            out.write(bytes);
        }
    }
}
