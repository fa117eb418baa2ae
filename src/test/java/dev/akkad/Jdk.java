package dev.akkad;

import java.nio.file.Path;

/** The JDK that runs the tests. */
public final class Jdk {
    public static final String HOME = System.getProperty("java.home");

    private Jdk() {}

    /** The path of one of its programs, such as javac. */
    public static String program(String name) {
        return Path.of(HOME, "bin", name).toString();
    }
}
