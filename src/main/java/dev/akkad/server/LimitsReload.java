package dev.akkad.server;

import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.LimitRule;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.base.input.FileText;
import dev.akkad.server.config.LimitsFile;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads {@code --client-limits} again when it changes. It compares contents, which also works where a symbolic link is
 * swapped, as for a ConfigMap.
 */
final class LimitsReload {
    static final long POLL_MILLIS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(LimitsReload.class);

    private final Path file;
    private final ClientLimits limits;
    private Contents seen;
    private Contents handled;
    private volatile boolean isCurrent = true;

    /** @param error why the file cannot be read; empty = it can */
    private record Contents(Bytes bytes, String error) {
        List<LimitRule> rules() {
            Checks.require(error.isEmpty(), "%s", error);
            return LimitsFile.parse(
                    bytes.unsafeArray(), warning -> LOG.warn("a rule of --client-limits has no effect: {}", warning));
        }
    }

    /** @throws StartupException if the file is bad */
    LimitsReload(Path file, ClientLimits limits) {
        this.file = file;
        this.limits = limits;
        this.seen = read(file);
        this.handled = seen;
        try {
            apply(seen.rules());
        } catch (IllegalArgumentException e) {
            throw StartupException.refused("cannot use --client-limits " + file + ": " + e.getMessage());
        }
    }

    private static Contents read(Path file) {
        try {
            return new Contents(Bytes.wrap(LimitsFile.read(file)), "");
        } catch (IOException e) {
            return new Contents(Bytes.EMPTY, FileText.of(e));
        }
    }

    /** A change counts once two polls agree, because a file that is being saved is empty or cut off for a moment. */
    void poll() {
        Contents before = seen;
        seen = read(file);
        if (!seen.equals(before) || seen.equals(handled)) {
            return;
        }
        handled = seen;
        try {
            apply(seen.rules());
        } catch (IllegalArgumentException e) {
            isCurrent = false;
            LOG.atError()
                    .addKeyValue("path", file)
                    .addKeyValue("error", e.getMessage())
                    .log("cannot use --client-limits; the former rules stay");
        }
    }

    private void apply(List<LimitRule> rules) {
        limits.setRules(rules);
        isCurrent = true;
        LOG.atInfo()
                .addKeyValue("path", file)
                .addKeyValue("rules", rules.size())
                .log("loaded client limits");
    }

    /** Whether the rules in force are those of the file. */
    boolean isCurrent() {
        return isCurrent;
    }
}
