package dev.akkad.sim.engine;

import dev.akkad.base.input.FileText;
import dev.akkad.server.config.LogSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/** One member's {@code --log-level} and {@code --log-outputs}. The default output prints nothing. */
record MemberLog(String name, Level level, List<Consumer<String>> outputs) {
    /** @throws StartupException if a file cannot be written */
    static MemberLog of(ServerSettings settings) {
        Level level = switch (settings.log().level()) {
            case "debug" -> Level.DEBUG;
            case "info" -> Level.INFO;
            case "warn" -> Level.WARN;
            default -> Level.ERROR;
        };
        boolean isDefault = "default".equals(settings.flags().get("log-outputs"));
        return new MemberLog(
                settings.name(),
                level,
                settings.log().outputs().stream()
                        .filter(output -> !isDefault && !output.equals(LogSettings.JOURNAL))
                        .map(MemberLog::open)
                        .toList());
    }

    boolean takes(Level line) {
        return line.toInt() >= level.toInt();
    }

    private static Consumer<String> open(String output) {
        // No method references: a test runner may replace the streams at any time.
        return switch (output) {
            case "stdout", "/dev/stdout" -> line -> System.out.println(line);
            case "stderr", "/dev/stderr" -> line -> System.err.println(line);
            default -> openFile(Path.of(output));
        };
    }

    private static Consumer<String> openFile(Path file) {
        try {
            append(file, "");
        } catch (IOException e) {
            throw StartupException.refused("cannot open --log-outputs: " + FileText.of(e));
        }
        return line -> {
            try {
                append(file, line + "\n");
            } catch (IOException e) {
                ClusterLog.warnHost("cannot write to --log-outputs (" + FileText.of(e) + "): " + line);
            }
        };
    }

    private static void append(Path file, String text) throws IOException {
        Files.write(file, text.getBytes(StandardCharsets.UTF_8), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
