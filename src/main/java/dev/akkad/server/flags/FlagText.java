package dev.akkad.server.flags;

import dev.akkad.server.flags.Flag.Support;
import java.util.List;

/**
 * A flag of a member, for programs that describe or complete command lines.
 *
 * @param name without dashes
 * @param isSwitch whether it takes no value
 * @param fallback its default value
 * @param usage one line
 */
public record FlagText(String name, boolean isSwitch, String fallback, String usage) {
    /** All documented flags, in the order of the help text. */
    public static List<FlagText> all() {
        return Flags.sections().stream()
                .flatMap(section -> section.flags().stream())
                .filter(flag -> flag.support() == Support.HONOURED || flag.support() == Support.IGNORED)
                .map(flag -> new FlagText(flag.name(), flag.isBool(), flag.fallback(), flag.usage()))
                .toList();
    }
}
