package dev.akkad.server;

import dev.akkad.base.input.TypedPaths;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.SettingsReader;
import dev.akkad.server.flags.CommandLine;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.Logging;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the log level again from {@code --config-file}; flags and variables cannot change. */
final class LogLevelReload {
    private static final Logger LOG = LoggerFactory.getLogger(LogLevelReload.class);

    private LogLevelReload() {}

    static void run(ServerSettings started) {
        String file = started.flags().getOrDefault("config-file", "").toString();
        try {
            String level = file.isEmpty() ? started.log().level() : read(file);
            Logging.setLevel(level);
            LOG.info("received SIGHUP; the log level is {}", level);
        } catch (StartupException e) {
            LOG.error("received SIGHUP; keeping the log level: {}", e.text());
        }
    }

    private static String read(String file) {
        if (!Files.isRegularFile(TypedPaths.of(file))) { // a pipe would block, or be empty
            throw StartupException.refused(file + " is missing or is not a regular file");
        }
        CommandLine commandLine = CommandLine.parse(List.of("--config-file=" + file));
        // A reload must not register with a discovery service.
        return SettingsReader.read(commandLine, Map.of(), (flags, id, alone) -> alone)
                .log()
                .level();
    }
}
