package dev.akkad.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The ends of the members' logs when a test failed. {@code bin/check} prints them last, because CI keeps no files. */
final class FailureReport {
    private FailureReport() {}

    /** Appends to {@code CLASS.members} beside the test reports, if {@code akkad.reports} names their directory. */
    static void add(ExtensionContext failed, List<ClusterMember> members) {
        String directory = System.getProperty("akkad.reports", "");
        if (directory.isEmpty()) {
            return;
        }
        String test = failed.getTestMethod().map(Method::getName).orElse("the class");
        Path file = Path.of(directory, failed.getRequiredTestClass().getName() + ".members");
        try {
            Files.writeString(file, text(test, members), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(String test, List<ClusterMember> members) {
        return members.stream()
                .filter(ClusterMember::hasStarted)
                .map(member -> "The log of %s at %s, after %s failed:%n%s%n"
                        .formatted(member.incarnation(), member.endpoint(), test, end(member)))
                .collect(Collectors.joining());
    }

    /** Never throws: the test's own failure must be the one that is reported, and its members must be closed. */
    private static String end(ClusterMember member) {
        try {
            return member.lastLines();
        } catch (UncheckedIOException e) {
            return "unreadable: " + e.getCause();
        }
    }
}
