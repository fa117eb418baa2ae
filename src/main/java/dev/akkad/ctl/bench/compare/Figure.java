package dev.akkad.ctl.bench.compare;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** One measured value of the overview. @param name what it is, with its unit */
record Figure(String name, double value) {
    /** The one figure that is summed over the rounds, and shown only if there are any. */
    static final String ERRORS = "errors, in all rounds";

    /** Three digits, but a large number whole. */
    static String text(double value) {
        return value >= 100
                ? String.format(Locale.ROOT, "%.0f", value)
                : BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
