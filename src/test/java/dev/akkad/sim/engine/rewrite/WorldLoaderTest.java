package dev.akkad.sim.engine.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each case runs a program in three worlds, which must all see what the JVM itself shows on new classes. */
final class WorldLoaderTest {
    @TempDir
    private Path directory;

    /** @param sameLibrary whether all worlds had the same class {@code Library} */
    private record Seen(Object result, boolean sameLibrary) {}

    @Test
    void staticFieldsStartAfreshInAKeptLibrary() throws Exception {
        String library = """
                public static final java.util.List<String> NAMES = new java.util.ArrayList<>();
                public static long sum;
                public static double mean;
                private static int calls = 10;
                private static String unset;
                public static String call() { unset += "!"; return ++calls + unset; }
                """;

        assertThat(run(library, """
                Library.NAMES.add("a");
                return Library.NAMES + " " + ++Library.sum + " " + ++Library.mean + " " + Library.call();
                """)).isEqualTo(new Seen("[a] 1 1.0 11null!", true));
    }

    @Test
    void classesAreInitializedWhenAndInTheOrderThatTheJvmWould() throws Exception {
        String library = """
                public static String log = "";
                public static class Base {
                    protected static int count;
                    static { log += "base(" + new Derived() + ") "; }
                }
                public static class Derived extends Base {
                    static String name = "derived";
                    static { log += name + " "; }
                    public String toString() { return "" + name; }
                }
                public static class Late { static { log += "late "; } public static void use() {} }
                """;

        assertThat(run(library, """
                new Library.Derived();
                Library.log += "then ";
                ((Runnable) Library.Late::use).run();
                class Own extends Library.Base { int next() { return ++count; } }
                return Library.log + new Own().next();
                """)).isEqualTo(new Seen("base(null) derived then late 1", true));
    }

    @Test
    void aFieldThatAProgramInheritsStartsAfresh() throws Exception {
        assertThat(run("public static int count;", "class Own extends Library {} return ++Own.count;"))
                .isEqualTo(new Seen(1, true));
    }

    @Test
    void aFailedInitializerFailsAlikeInEachWorld() throws Exception {
        assertThat(run("static { if (true) throw new IllegalStateException(); } public static void use() {}", """
                String seen = "";
                for (int i = 0; i < 2; i++) {
                    try { Library.use(); } catch (LinkageError e) { seen += e.getClass().getSimpleName() + " "; }
                }
                return seen;
                """))
                .isEqualTo(new Seen("ExceptionInInitializerError NoClassDefFoundError ", false));
    }

    @Test
    void aLibraryThatLoadsAProgramsClassIsNotKept() throws Exception {
        String library = "public static Class<?> find() throws Exception { return Class.forName(\"Program\"); }";

        assertThat(run(library, "return Library.find() == Program.class;")).isEqualTo(new Seen(true, false));
    }

    @Test
    void aLibraryWhoseSignatureNamesAReloadedClassIsNotKept() throws Exception {
        String library = "public static boolean take(other.Other other) { return other != null; }";

        assertThat(run(library, "return Library.take(new other.Other());")).isEqualTo(new Seen(true, false));
    }

    @Test
    void librariesAreNotKeptAfterMockito() throws Exception {
        compile("jar", "org/mockito/Mockito.java", "package org.mockito; public class Mockito {}");

        assertThat(run("", "return new org.mockito.Mockito() != null;")).isEqualTo(new Seen(true, false));
    }

    @Test
    void aProgramInALibrarysPackageReachesWhatIsNotPublic() throws Exception {
        compile("jar", "io/grpc/Hidden.java", "package io.grpc; class Hidden { static int count; }");
        compile(
                "classes",
                "io/grpc/Access.java",
                "package io.grpc; public class Access { public static int next() { return ++Hidden.count; } }");

        assertThat(run("", "return io.grpc.Access.next();")).isEqualTo(new Seen(1, false));
    }

    @Test
    void aWorldThatIsNotReleasedKeepsItsLibraries() throws Exception {
        try (URLClassLoader plain = build("", "return 0;")) {
            WorldLoaders loaders = new WorldLoaders(new ClassFiles(plain));
            WorldLoader first = loaders.next();
            Class<?> library = first.loadClass("io.grpc.Library");
            loaders.release(first);

            assertThat(loaders.next().loadClass("io.grpc.Library")).isSameAs(library);
            assertThat(loaders.next().loadClass("io.grpc.Library")).isNotSameAs(library);
        }
    }

    private Seen run(String library, String program) throws Exception {
        try (URLClassLoader plain = build(library, program)) {
            Object expected = call(plain);
            WorldLoaders loaders = new WorldLoaders(new ClassFiles(plain));
            List<Class<?>> libraries = new ArrayList<>();
            for (int world = 1; world <= 3; world++) {
                WorldLoader classes = loaders.next();
                assertThat(call(classes)).as("world %d", world).isEqualTo(expected);
                libraries.add(classes.loadClass("io.grpc.Library"));
                loaders.release(classes);
            }
            return new Seen(expected, libraries.stream().distinct().count() == 1);
        }
    }

    private static Object call(ClassLoader classes) throws Exception {
        return ((Callable<?>) classes.loadClass("Program").getConstructor().newInstance()).call();
    }

    private URLClassLoader build(String library, String program) throws IOException {
        compile("jar", "other/Other.java", "package other; public class Other {}");
        compile("jar", "io/grpc/Library.java", "package io.grpc; public class Library {" + library + "}");
        compile("classes", "Program.java", """
                import io.grpc.Library;
                public class Program implements java.util.concurrent.Callable<Object> {
                    public Object call() throws Exception { %s }
                }
                """.formatted(program));
        Path jar = directory.resolve("library.jar");
        tool("jar", "cf", jar.toString(), "-C", directory.resolve("jar").toString(), ".");
        URL[] path = {directory.resolve("classes").toUri().toURL(), jar.toUri().toURL()};
        return new URLClassLoader(path, ClassLoader.getPlatformClassLoader());
    }

    private void compile(String output, String file, String source) throws IOException {
        Path path = directory.resolve("sources").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, source);
        String classPath = directory.resolve("jar") + File.pathSeparator + directory.resolve("classes");
        tool(
                "javac",
                "-proc:none",
                "-cp",
                classPath,
                "-d",
                directory.resolve(output).toString(),
                path.toString());
    }

    private static void tool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
