package dev.akkad.sim.patch;

import dev.akkad.base.Checks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * One source file and the hunks that apply to it. Each hunk is matched against the unpatched text and changes only the
 * tokens in which its two sides differ, so several patches can add to the same expression.
 */
final class PatchedSource {
    private record Edit(Patch.Hunk hunk, int start, int end, String text) {}

    private final String source;
    private final Tokens tokens;
    private final List<Edit> edits = new ArrayList<>();

    PatchedSource(String source) {
        this.source = source;
        this.tokens = new Tokens(source);
    }

    /** @throws IllegalArgumentException if the hunk is stale, or another hunk changes the same tokens */
    void apply(Patch.Hunk hunk) {
        List<String> before = new Tokens(hunk.original()).words();
        int at = find(hunk, before);
        Tokens replacement = new Tokens(hunk.replacement());
        List<String> after = replacement.words();
        int common = Math.min(before.size(), after.size());
        int head = 0;
        while (head < common && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < common
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        int first = at + head;
        int limit = at + before.size() - tail;
        int start = head == 0 ? tokens.start(first) : tokens.end(first - 1);
        int end = first == limit ? start : tokens.end(limit - 1);
        add(new Edit(hunk, start, end, replacement.line(head, after.size() - tail)));
    }

    private int find(Patch.Hunk hunk, List<String> wanted) {
        List<String> words = tokens.words();
        int at = Collections.indexOfSubList(words, wanted);
        Checks.require(
                at >= 0 && at == Collections.lastIndexOfSubList(words, wanted),
                "%s is stale: %s %s: %s",
                hunk.patch(),
                hunk.file(),
                at < 0 ? "does not contain" : "contains more than once",
                hunk.original().strip().replaceAll("\\s+", " "));
        return at;
    }

    private void add(Edit edit) {
        for (Edit other : edits) {
            Checks.require(
                    other.end() <= edit.start() || edit.end() <= other.start(),
                    "%s and %s change the same text of %s",
                    other.hunk().patch(),
                    edit.hunk().patch(),
                    edit.hunk().file());
        }
        edits.add(edit);
    }

    /** Every line keeps its number, so that compiler errors and stack traces point into the real source. */
    String text() {
        edits.sort(Comparator.comparingInt(Edit::start).thenComparingInt(Edit::end));
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (Edit edit : edits) {
            String lineBreaks = source.substring(edit.start(), edit.end()).replaceAll("[^\n]", "");
            text.append(source, copied, edit.start()).append(" " + edit.text() + " " + lineBreaks);
            copied = edit.end();
        }
        return text.append(source, copied, source.length()).toString();
    }
}
