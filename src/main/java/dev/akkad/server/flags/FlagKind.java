package dev.akkad.server.flags;

import dev.akkad.base.Checks;
import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.GoParse;
import java.math.BigInteger;
import java.util.function.Function;

/** What values a flag takes; {@link #checked} refuses others with Go's error text. */
public enum FlagKind {
    TEXT,
    BOOL,
    INT,
    /** 64 bits; values above {@link Long#MAX_VALUE} are lowered to it. */
    UINT,
    DURATION,
    URLS,
    CLUSTER_STATE;

    private static final String OUT_OF_RANGE = "value out of range";

    /**
     * Validates a value and returns its normalized form; numbers become decimal.
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    public String checked(String value) {
        switch (this) {
            case TEXT -> {}
            case BOOL -> parseBool(value);
            case INT -> {
                return Long.toString(parse(value, GoParse::flagNumber));
            }
            case UINT -> {
                BigInteger number = parse(value, GoParse::literal);
                Checks.require(number.signum() >= 0 && number.bitLength() <= Long.SIZE, OUT_OF_RANGE);
                return number.min(BigInteger.valueOf(Long.MAX_VALUE)).toString();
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
