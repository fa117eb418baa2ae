package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.server.flags.FlagValues;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code --witness-file} and {@code --force-without-fence}.
 *
 * @param file null = no witness
 */
public record WitnessFlags(@Nullable Path file, boolean forcesWithoutFence) {
    static WitnessFlags read(FlagValues values, List<String> warnings) {
        WitnessFlags flags = new WitnessFlags(values.path("witness-file"), values.bool("force-without-fence"));
        if (flags.file() != null) {
            Checks.require(
                    values.bool("pre-vote"),
                    "--witness-file needs --pre-vote, or a member that was cut off would depose the survivor");
            Checks.require(
                    !values.bool("unsafe-no-fsync"),
                    "--witness-file excludes --unsafe-no-fsync, because a takeover relies on what one disk has kept");
        }
        if (flags.forcesWithoutFence()) {
            warnings.add("--force-without-fence declares the witness's former members stopped for good;"
                    + " remove it once the witness is fenced");
        }
        return flags;
    }
}
