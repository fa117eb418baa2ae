package dev.akkad;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Lists the tests that this machine could not run, so that {@code bin/check} names them and records no green run.
 * Surefire's counts would not do, because they leave out a class whose set-up is aborted.
 */
public final class NotRunListener implements TestExecutionListener {
    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        add(test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            add(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        }
    }

    private static void add(TestIdentifier test, String reason) {
        String reports = System.getProperty("akkad.reports", "");
        if (reports.isEmpty()) {
            return;
        }
        String className = test.getUniqueId().replaceFirst(".*?\\[class:[\\w.]*\\.(\\w+).*", "$1");
        String line =
                className + "\t" + reason.replace("Assumption failed: ", "").replaceAll("\\s+", " ") + "\n";
        try {
            Path file = Files.createDirectories(Path.of(reports)).resolve("not-run");
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
