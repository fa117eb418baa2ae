package dev.akkad.sim.patch;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Java text without its white space and comments, so that formatting cannot make a patch stale. */
final class Tokens {
    private static final Pattern TOKEN = Pattern.compile(String.join(
            "|",
            "//.*",
            "/\\*(?s:.*?)\\*/",
            "\"\"\"(?s:.*?)\"\"\"",
            "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"",
            "'(?:[^'\\\\]|\\\\.)++'",
            "\\d[\\w.]*",
            "\\w+",
            "[-+*&|^%<>=!:]+|/=",
            "\\S"));

    private final List<MatchResult> tokens;

    Tokens(String text) {
        this.tokens = TOKEN.matcher(text)
                .results()
                .filter(token ->
                        !token.group().startsWith("//") && !token.group().startsWith("/*"))
                .toList();
    }

    List<String> words() {
        return tokens.stream().map(MatchResult::group).toList();
    }

    /** The offset of a token's first character. */
    int start(int token) {
        return tokens.get(token).start();
    }

    /** The offset after a token's last character. */
    int end(int token) {
        return tokens.get(token).end();
    }

    /** The tokens from {@code first} up to but not including {@code limit}, on one line. */
    String line(int first, int limit) {
        StringBuilder line = new StringBuilder();
        for (int i = first; i < limit; i++) {
            line.append(i > first && start(i) > end(i - 1) ? " " : "")
                    .append(tokens.get(i).group());
        }
        return line.toString();
    }
}
