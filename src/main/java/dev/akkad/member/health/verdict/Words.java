package dev.akkad.member.health.verdict;

import java.util.List;
import java.util.Locale;

/** Numbers and lists in a sentence. */
public final class Words {

    private Words() {}

    /** {@code m1, m2 and m3}. */
    static String list(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    public static String span(long millis) {
        long seconds = millis / 1000;
        if (seconds < 120) {
            return seconds == 0 ? millis + " ms" : seconds + " s";
        }
        if (seconds < 7200) {
            return seconds / 60 + " min";
        }
        return seconds < 72 * 3600 ? seconds / 3600 + " h" : seconds / (24 * 3600) + " days";
    }

    static String names(List<MemberView> members) {
        return list(members.stream().map(MemberView::name).toList());
    }

    /** {@code m1 does}, {@code m1 and m2 do}. */
    static String subject(List<MemberView> members, String one, String many) {
        return names(members) + " " + (members.size() == 1 ? one : many);
    }

    /** {@code 1 entry}, {@code 2,000 entries}. */
    public static String count(long number, String one, String many) {
        return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
    }
}
