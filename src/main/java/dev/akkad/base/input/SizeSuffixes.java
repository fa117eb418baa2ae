package dev.akkad.base.input;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes as people type them: {@code 2GB} uses powers of 1000, and {@code 2GiB} powers of 1024. */
public final class SizeSuffixes {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?) ?([kmgt])(i?)b?");

    private SizeSuffixes() {}

    /** Returns the number of bytes in digits. Any other text stays as it is. */
    public static String expanded(String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return value;
        }
        BigDecimal unit =
                BigDecimal.valueOf(size.group(3).isEmpty() ? 1000 : 1024).pow(" kmgt".indexOf(size.group(2)));
        return new BigDecimal(size.group(1)).multiply(unit).toBigInteger().toString();
    }
}
