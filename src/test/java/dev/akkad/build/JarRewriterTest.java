package dev.akkad.build;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.member.runtime.config.BinaryConfig;
import dev.akkad.member.runtime.config.ConfigFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.RandomAccess;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Function1;

class JarRewriterTest {
    private static final LocalDateTime MOMENT = LocalDateTime.of(2020, 1, 2, 3, 4);

    @TempDir
    Path directory;

    public interface Text {
        String get();
    }

    public interface Bridged extends Supplier<String>, Text {}

    public static final class Sample {
        private Sample() {}

        public static Object ofAkka() {
            return (akka.japi.function.Creator<String>) () -> "a";
        }

        public static Object bridged() {
            return (Bridged) () -> "b";
        }

        public static Object marked() {
            return (Text & RandomAccess) () -> "c";
        }

        public static Object cast() {
            return (Text & Serializable) () -> "d";
        }
    }

    @Test
    void aLambdaOfASerializableInterfaceBecomesPlain() throws Exception {
        var lambda = (akka.japi.function.Creator<?>) rewritten(Sample.class, "ofAkka");

        assertThat(lambda.create()).isEqualTo("a");
        assertThat(lambda.getClass().getDeclaredMethods())
                .extracting(Method::getName)
                .doesNotContain("writeReplace");
    }

    @Test
    void aFunctionOfScalaBecomesPlainDespiteItsBridge() throws Exception {
        Object lambda;
        try (Loader loader = new Loader(scala.Function$.class)) {
            Class<?> type = loader.rewritten();
            scala.Function2<String, String, String> concat = String::concat;
            lambda = type.getMethod("tupled", scala.Function2.class)
                    .invoke(type.getField("MODULE$").get(null), concat);
        }

        assertThat(lambda).isNotInstanceOf(Serializable.class);
        assertThat(Function1.class.getMethod("apply", Object.class).invoke(lambda, new scala.Tuple2<>("a", "b")))
                .isEqualTo("ab");
    }

    @Test
    void aBridgeThatCanBeCalledStays() throws Exception {
        Object lambda = rewritten(Sample.class, "bridged");

        assertThat(((Text) lambda).get()).isEqualTo("b");
        assertThat(((Supplier<?>) lambda).get()).isEqualTo("b");
    }

    @Test
    void theInterfacesOfACastStay() throws Exception {
        assertThat(rewritten(Sample.class, "marked")).isInstanceOf(RandomAccess.class);
        assertThat(rewritten(Sample.class, "cast")).isInstanceOf(Serializable.class);
    }

    @Test
    void aJarKeepsItsTimesAndIsRewrittenOnce() throws IOException {
        Path jar = rewrittenJar(Sample.class);
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));

        JarRewriter.rewrite(jar);

        assertThat(Files.getLastModifiedTime(jar).toMillis()).isZero();
        assertThat(jar).hasSameBinaryContentAs(rewrittenJar(Sample.class));
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            assertThat(zip.getComment()).isEqualTo(JarRewriter.NOTICE);
            assertThat(zip.stream().map(ZipEntry::getTimeLocal)).containsExactly(MOMENT);
        }
    }

    @Test
    void aScalaClassLosesItsMetadataButNotItsLineNumbers() throws IOException {
        try (InputStream in = scala.Function2.class.getResourceAsStream("Function2.class")) {
            byte[] original = in.readAllBytes();
            String[] metadata = {"ScalaSignature", "LocalVariableTable", "$deserializeLambda$"};

            assertThat(new String(original, ISO_8859_1)).contains(metadata);
            assertThat(new String(BareScala.rewrite(original), ISO_8859_1))
                    .doesNotContain(metadata)
                    .contains("LineNumberTable");
        }
    }

    @Test
    void aJavaClassKeepsItsMetadata() throws IOException {
        try (InputStream in = getClass().getResourceAsStream("JarRewriterTest.class")) {
            byte[] original = in.readAllBytes();

            assertThat(BareScala.rewrite(original)).isEqualTo(original);
        }
    }

    @Test
    void aManifestLosesOnlyItsEmptySections() throws IOException {
        Path jar = jar(Map.of(JarFile.MANIFEST_NAME, "Manifest-Version: 1.0\n\nName: a\n\nName: b\nSealed: true\n"));

        JarRewriter.rewrite(jar);

        try (JarFile file = new JarFile(jar.toFile())) {
            assertThat(file.getManifest().getEntries()).containsOnlyKeys("b");
        }
    }

    @Test
    void akkadsJarGetsTheDefaultsOfItsLibraries() throws IOException {
        Path library = jar(Map.of("reference.conf", "a = 1, b = 2"));
        Path jar = jar(Map.of(
                JarFile.MANIFEST_NAME,
                "Manifest-Version: 1.0\nClass-Path: " + library.getFileName() + "\n",
                "akkad-member.conf",
                "c = 3",
                "reference.conf",
                "a = ${b}"));

        JarRewriter.rewrite(jar);

        try (ZipFile zip = new ZipFile(jar.toFile())) {
            byte[] stored = zip.getInputStream(zip.getEntry(ConfigFiles.DEFAULTS.entry()))
                    .readAllBytes();
            assertThat(BinaryConfig.decode(stored).root().unwrapped()).isEqualTo(Map.of("a", 2, "b", 2));
        }
    }

    private Path jar(Map<String, String> files) throws IOException {
        Path jar = Files.createTempFile(directory, "", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue().getBytes(ISO_8859_1));
            }
        }
        return jar;
    }

    private Object rewritten(Class<?> type, String factory) throws Exception {
        try (Loader loader = new Loader(type)) {
            return loader.rewritten().getMethod(factory).invoke(null);
        }
    }

    private Path rewrittenJar(Class<?> type) throws IOException {
        Path jar = Files.createTempFile(directory, "", ".jar");
        ZipEntry entry = new ZipEntry(type.getName().replace('.', '/') + ".class");
        entry.setTimeLocal(MOMENT);
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar));
                InputStream in = type.getResourceAsStream("/" + entry.getName())) {
            out.putNextEntry(entry);
            in.transferTo(out);
        }
        JarRewriter.rewrite(jar);
        return jar;
    }

    private final class Loader extends URLClassLoader {
        private final Class<?> original;

        Loader(Class<?> original) throws IOException {
            super(new URL[] {rewrittenJar(original).toUri().toURL()}, original.getClassLoader());
            this.original = original;
        }

        Class<?> rewritten() throws ClassNotFoundException {
            return findClass(original.getName());
        }
    }
}
