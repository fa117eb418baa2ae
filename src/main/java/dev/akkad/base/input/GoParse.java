package dev.akkad.base.input;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses values as Go's {@code strconv} does, with its error texts. */
public final class GoParse {
    private static final Pattern LITERAL =
            Pattern.compile("([+-]?)(0[xob]_?|0_?(?=[0-7_]+$))?([0-9a-f](?:_?[0-9a-f]){0,99})");

    private GoParse() {}

    public static boolean bool(String text) {
        return switch (text) {
            case "1", "t", "T", "TRUE", "true", "True" -> true;
            case "0", "f", "F", "FALSE", "false", "False" -> false;
            default ->
                throw new IllegalArgumentException(
                        "strconv.ParseBool: parsing " + GoText.quote(text) + ": invalid syntax");
        };
    }

    /** Decimal, signed. */
    public static long decimal(String text) {
        return integer("ParseInt", text, 10, Long.MIN_VALUE);
    }

    /** A Go integer literal: {@code 1_000}, {@code 0x1f}, {@code 0o17} or {@code 017}, {@code 0b11}. */
    public static long flagNumber(String text) {
        BigInteger value = literal(text);
        if (value.bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException(
                    "strconv.ParseInt: parsing " + GoText.quote(text) + ": value out of range");
        }
        return value.longValue();
    }

    /** The same without the bounds of a {@code long}. */
    public static BigInteger literal(String text) {
        Matcher literal = LITERAL.matcher(text.toLowerCase(Locale.ROOT));
        if (!literal.matches()) {
            return BigInteger.valueOf(decimal(text));
        }
        int radix = switch (Objects.requireNonNullElse(literal.group(2), "").replace("_", "")) {
            case "" -> 10;
            case "0x" -> 16;
            case "0b" -> 2;
            default -> 8;
        };
        try {
            return new BigInteger(literal.group(1) + literal.group(3).replace("_", ""), radix);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "strconv.ParseInt: parsing " + GoText.quote(text) + ": invalid syntax", e);
        }
    }

    /** A floating-point number. */
    public static double fraction(String text) {
        try {
            return Double.parseDouble(text.replaceAll("(?<=\\d)_(?=\\d)", ""));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "strconv.ParseFloat: parsing " + GoText.quote(text) + ": invalid syntax", e);
        }
    }

    /** Unsigned hexadecimal, as in member ids. */
    public static long hex(String text) {
        return integer("ParseUint", text, 16, 0);
    }

    /** Signed hexadecimal, as in lease ids. */
    public static long signedHex(String text) {
        return integer("ParseInt", text, 16, Long.MIN_VALUE);
    }

    private static long integer(String function, String text, int radix, long min) {
        BigInteger value;
        try {
            value = text.startsWith("+") && min == 0 ? null : new BigInteger(text, radix);
        } catch (NumberFormatException e) {
            value = null;
        }
        if (value == null || min == 0 && text.startsWith("-")) {
            throw new IllegalArgumentException(
                    "strconv." + function + ": parsing " + GoText.quote(text) + ": invalid syntax");
        }
        boolean fits = min == 0 ? value.bitLength() <= Long.SIZE : value.bitLength() < Long.SIZE;
        if (!fits) {
            throw new IllegalArgumentException(
                    "strconv." + function + ": parsing " + GoText.quote(text) + ": value out of range");
        }
        return value.longValue();
    }
}
