package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.input.GoDuration;
import dev.akkad.input.GoParse;
import java.util.function.Function;

/** What values a flag takes; {@link #checked} refuses others with Go's error text. */
enum FlagKind {
    TEXT,
    BOOL,
    INT,
    UINT,
    DURATION,
    URLS,
    CLUSTER_STATE;

    private static final long UINT_MAX = 0xffff_ffffL;
    private static final String OUT_OF_RANGE = "value out of range";

    /**
     * Validates a value and returns its normalized form; numbers become decimal.
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    String checked(String value) {
        switch (this) {
            case TEXT -> {}
            case BOOL -> parseBool(value);
            case INT, UINT -> {
                long number = parse(value, GoParse::flagNumber);
                Checks.require(this == INT || number >= 0 && number <= UINT_MAX, OUT_OF_RANGE);
                return Long.toString(number);
            }
            case DURATION -> parse(value, GoDuration::parse);
            case URLS -> EtcdUrl.parseList(value);
            case CLUSTER_STATE ->
                Checks.require(value.equals("new") || value.equals("existing"), "invalid value \"%s\"", value);
        }
        return value;
    }

    static boolean parseBool(String value) {
        return parse(value, GoParse::bool);
    }

    private static <T> T parse(String value, Function<String, T> parser) {
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    String.valueOf(e.getMessage()).endsWith(OUT_OF_RANGE) ? OUT_OF_RANGE : "parse error", e);
        }
    }
}
