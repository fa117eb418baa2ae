package dev.akkad.api.metrics;

import java.math.BigDecimal;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Labels, help texts and numbers of Prometheus text 0.0.4, spelled as etcd spells them. */
public final class TextFormat {
    private static final int PLAIN_EXPONENT_MIN = -4;
    private static final int PLAIN_EXPONENT_END = 6;
    private static final double PLAIN_END = 1e6;

    private TextFormat() {}

    static String help(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    /** From name, value, name, value to {@code a="1",b="2"}, sorted by name. */
    static String labels(String... pairs) {
        SortedMap<String, String> byName = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            byName.put(pairs[i], help(pairs[i + 1]).replace("\"", "\\\""));
        }
        StringJoiner text = new StringJoiner(",");
        byName.forEach((name, value) -> text.add(name + "=\"" + value + "\""));
        return text.toString();
    }

    /** Go's shortest form: {@code 1}, {@code 0.0001}, {@code 524288}, {@code 1.048576e+06}. */
    public static String number(double value) {
        if (Double.isNaN(value)) {
            return "NaN";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        if (Math.abs(value) < PLAIN_END && value == Math.rint(value)) {
            return Long.toString((long) value); // most of a page
        }
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        String digits = exact.unscaledValue().abs().toString();
        int exponent = digits.length() - 1 - exact.scale();
        if (exponent >= PLAIN_EXPONENT_MIN && exponent < PLAIN_EXPONENT_END) {
            return exact.toPlainString();
        }
        StringBuilder number = new StringBuilder(value < 0 ? "-" : "").append(digits.charAt(0));
        if (digits.length() > 1) {
            number.append('.').append(digits, 1, digits.length());
        }
        number.append(exponent < 0 ? "e-" : "e+");
        return number.append(Math.abs(exponent) < 10 ? "0" : "")
                .append(Math.abs(exponent))
                .toString();
    }
}
