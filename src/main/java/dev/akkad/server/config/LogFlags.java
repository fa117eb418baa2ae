package dev.akkad.server.config;

import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.LogRotation;
import dev.akkad.server.flags.StartupException;
import java.util.List;
import java.util.Locale;

/** Reads the logging flags. */
final class LogFlags {
    private LogFlags() {}

    static LogSettings read(FlagValues values) {
        String level = values.text("log-level").toLowerCase(Locale.ROOT).replace("warning", "warn");
        if (!LogSettings.LEVELS.contains(level)) {
            throw StartupException.settings("unrecognized level: \"" + level + "\"");
        }
        String format = values.text("log-format");
        if (!format.equals("json") && !format.equals("console")) {
            throw StartupException.settings("unknown log format: \"" + format + "\"");
        }
        List<String> outputs = values.list("log-outputs");
        if (outputs.size() > 1 && outputs.contains("default")) {
            throw StartupException.settings("multi logoutput for \"default\" is not supported yet");
        }
        if (outputs.size() > 1 && outputs.contains(LogSettings.JOURNAL)) {
            throw StartupException.settings(
                    "running with systemd/journal but other '--log-outputs' values (" + outputs + ") are configured");
        }
        List<String> targets = outputs.isEmpty()
                ? List.of("stderr")
                : outputs.stream()
                        .map(output -> output.equals("default")
                                ? "stderr"
                                : output.replaceFirst("^file:(//(localhost)?)?/", "/"))
                        .toList();
        LogRotation rotation = null;
        if (values.bool("enable-log-rotation")) {
            LogRotation.requireOneFile(targets);
            rotation = LogRotation.parse(values.text("log-rotation-config-json"));
        }
        return new LogSettings(level, targets, format.equals("console"), rotation);
    }
}
