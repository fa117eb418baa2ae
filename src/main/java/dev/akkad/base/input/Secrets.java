package dev.akkad.base.input;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Redacts the credentials in settings that are printed. */
public final class Secrets {
    /** As Go redacts a URL. */
    private static final String REDACTED = "xxxxx";

    /** A password may hold a comma or a slash; both together may be the start of the next URL of a list. */
    private static final Pattern USER_INFO = Pattern.compile("(?<=://)([^\\s,/:]+:[^\\s,]+|[^\\s/]+)(?=@)");

    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*PRIVATE KEY-----|\\z)");
    /** A user may be given as {@code name:password}. */
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)passw|secret|discovery[-_]user");

    private Secrets() {}

    /** Whether the value of this flag, variable or system property is a credential. */
    public static boolean isSecret(String name) {
        return SECRET_NAME.matcher(name).find();
    }

    /** Redacts the user and password of URLs, and a private key that was given in place of its file's name. */
    public static String redact(String text) {
        return USER_INFO.matcher(PRIVATE_KEY.matcher(text).replaceAll(REDACTED)).replaceAll(REDACTED);
    }

    /** The same, and the value of {@code name=value} or {@code name:value} if the name is that of a credential. */
    public static String redactAssignment(String word) {
        String name = word.split("[=:]", 2)[0];
        return name.length() < word.length() && isSecret(name)
                ? word.substring(0, name.length() + 1) + REDACTED
                : redact(word);
    }

    /** The same for a command line, where a value may also be the word after its flag. */
    public static List<String> redactArguments(List<String> words) {
        List<String> redacted = new ArrayList<>();
        String before = "";
        for (String word : words) {
            boolean isValue = before.startsWith("-") && !before.contains("=") && isSecret(before);
            redacted.add(isValue ? REDACTED : redactAssignment(word));
            before = word;
        }
        return redacted;
    }
}
