package dev.akkad.ctl.bench.compare;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows of the overview, in the order of its table. */
enum Topic {
    IDLE,
    IDLE_OLD,
    STEADY,
    APISERVER,
    YOUNG,
    WARM,
    WARM_SINGLE,
    LISTS,
    START,
    START_TLS;

    private static final String ALL = "overview";

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String names() {
        return Arrays.stream(values()).map(Topic::word).collect(Collectors.joining(", "));
    }

    /** The topics that {@code --rows} names; none if it names other rows only. */
    static Set<Topic> parseAll(String text) {
        List<String> words = List.of(text.split(",", -1));
        Set<Topic> topics = EnumSet.allOf(Topic.class);
        topics.removeIf(topic -> !words.contains(ALL) && !words.contains(topic.word()));
        for (String word : words) {
            if (!topics.isEmpty()
                    && !word.equals(ALL)
                    && topics.stream().noneMatch(topic -> topic.word().equals(word))) {
                throw new IllegalArgumentException(
                        "--rows: " + word + " (expected beside rows of the overview: one of " + names() + ")");
            }
        }
        return topics;
    }
}
