package dev.akkad.base.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Scripts find etcd's programs with {@code pgrep -x} or {@code pkill}, to which this process would be "java". */
public final class ProcessName {
    private ProcessName() {}

    /** Takes the name that {@code bin/akkad} has passed. It passes one on Linux, if it acts as a program of etcd. */
    public static void adopt() {
        String name = System.getProperty("akkad.process.name");
        if (name == null) {
            return;
        }
        try {
            Files.writeString(Path.of("/proc/self/comm"), name);
        } catch (IOException e) {
            System.err.println("akkad: pgrep and pkill will not find this process as " + name + ": " + e);
        }
    }
}
