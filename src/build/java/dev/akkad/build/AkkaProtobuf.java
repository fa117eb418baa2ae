package dev.akkad.build;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Rebuilds {@code akka-protobuf-v3}, which is protobuf-java under another package name, from a newer release. The one
 * that Akka 2.8.5 took has published advisories, and Akka itself cannot be upgraded.
 */
public final class AkkaProtobuf extends Remapper {
    private static final String GOOGLE = "com.google.protobuf.";
    private static final String AKKA = "akka.protobufv3.internal.";

    private AkkaProtobuf() {
        super(Opcodes.ASM9);
    }

    /** @param jars that of protobuf-java, and Akka's, which is replaced */
    public static void main(String[] jars) throws IOException {
        Path akka = Path.of(jars[1]);
        Path rebuilt = Path.of(jars[0] + ".relocated");
        new AkkaProtobuf().relocate(Path.of(jars[0]), akka, rebuilt);
        JarRewriter.rewrite(rebuilt);
        // A new date would invalidate the class-data archives.
        if (Files.mismatch(rebuilt, akka) >= 0) {
            Files.move(rebuilt, akka, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private void relocate(Path googleJar, Path akkaJar, Path target) throws IOException {
        try (ZipFile google = new ZipFile(googleJar.toFile());
                ZipFile akka = new ZipFile(akkaJar.toFile());
                ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(target)))) {
            ZipEntry manifest = akka.getEntry(JarFile.MANIFEST_NAME);
            write(out, manifest, akka.getInputStream(manifest).readAllBytes());
            for (ZipEntry entry : Collections.list(google.entries())) {
                if (entry.getName().endsWith(".class")) {
                    ClassWriter writer = new ClassWriter(0);
                    new ClassReader(google.getInputStream(entry)).accept(new ClassRemapper(writer, this), 0);
                    write(out, entry, writer.toByteArray());
                }
            }
        }
    }

    private void write(ZipOutputStream out, ZipEntry original, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(map(original.getName()));
        entry.setTimeLocal(original.getTimeLocal());
        out.putNextEntry(entry);
        out.write(content);
    }

    @Override
    public String map(String internalName) {
        return internalName.replace(GOOGLE.replace('.', '/'), AKKA.replace('.', '/'));
    }

    /** Protobuf finds some of its classes by name. */
    @Override
    public Object mapValue(Object constant) {
        return constant instanceof String name && name.startsWith(GOOGLE)
                ? name.replace(GOOGLE, AKKA)
                : super.mapValue(constant);
    }
}
