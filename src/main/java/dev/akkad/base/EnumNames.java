package dev.akkad.base;

import java.util.Locale;

/** Command-line names of enum constants: {@code VOTE_TWICE} is {@code vote-twice}. */
public final class EnumNames {
    private EnumNames() {}

    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * The constant with this command-line name.
     *
     * @param what such as {@code a fault}, for the error message
     */
    public static <E extends Enum<E>> E named(Class<E> kind, String key, String what) {
        for (E constant : kind.getEnumConstants()) {
            if (of(constant).equals(key)) {
                return constant;
            }
        }
        throw new IllegalArgumentException(key + " (expected: the name of " + what + ")");
    }
}
