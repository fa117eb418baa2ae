package dev.akkad.ctl.bench.compare;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows of the overview, of {@link ClientRows} and of {@link ScaleRows}, in the order of their table. */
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
    START_TLS,
    KUBERNETES,
    KUBERNETES_OLD,
    FAN_OUT,
    GATEWAY,
    BURST,
    MILLION,
    TEN_MILLION;

    static final Set<Topic> OVERVIEW = Set.copyOf(EnumSet.range(IDLE, START_TLS));
    /** These need Go, so they run only when named. */
    static final Set<Topic> CLIENTS = Set.copyOf(EnumSet.range(KUBERNETES, TEN_MILLION));

    private static final String ALL = "overview";

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String names(Set<Topic> topics) {
        return topics.stream().sorted().map(Topic::word).collect(Collectors.joining(", "));
    }

    /** The topics that {@code --rows} names; none if it names other rows only. */
    static Set<Topic> parseAll(String text) {
        List<String> words = List.of(text.split(",", -1));
        Set<Topic> topics = EnumSet.allOf(Topic.class);
        topics.removeIf(topic -> !(words.contains(ALL) && OVERVIEW.contains(topic)) && !words.contains(topic.word()));
        for (String word : words) {
            if (!topics.isEmpty()
                    && !word.equals(ALL)
                    && topics.stream().noneMatch(topic -> topic.word().equals(word))) {
                throw new IllegalArgumentException("--rows: " + word + " (expected beside rows of the overview: one of "
                        + names(OVERVIEW.containsAll(topics) ? OVERVIEW : EnumSet.allOf(Topic.class)) + ")");
            }
        }
        return topics;
    }
}
