package dev.akkad.sim.engine.worlds;

import dev.akkad.sim.engine.worlds.Line.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the lines of a story that are most likely to explain its failure. */
final class Excerpt {
    private static final int LINES_MAX = 30;

    /** Beside those of the processes, so that the cluster's never displace them. */
    private static final int CLUSTER_LINES_MAX = 10;

    private static final int LAST_LINES = 4;
    private static final int LINES_OF_A_KIND = 3;
    private static final int FAULTS_OF_A_LOSS = 5;
    private static final int WORDS_MAX = 3;
    private static final Set<Kind> BACKGROUND = Set.of(Kind.PAUSE, Kind.CUT_OFF, Kind.RENEWAL, Kind.FAILED_RENEWAL);
    private static final Set<Kind> OWN_TROUBLE = Set.of(Kind.PAUSE, Kind.CUT_OFF, Kind.FAILED_RENEWAL, Kind.LOST_LEASE);
    private static final Pattern SEPARATORS = Pattern.compile("[\\s,;=<>(){}\\[\\]\"']+|[:.](?!\\S)");

    /** Between the two sides in the messages of JUnit, Hamcrest and AssertJ. */
    private static final Pattern COMPARISON = Pattern.compile("but:? was|to contain|to be equal");

    private final List<Line> lines;
    private final List<String> words;
    private final SortedSet<Integer> shown = new TreeSet<>();

    private Excerpt(List<Line> lines, String failure) {
        this.lines = lines.stream().distinct().toList();
        this.words = disputed(lines, failure);
    }

    /** @param failure its message, which often names a key or value */
    static List<Line> of(List<Line> lines, String failure) {
        return lines.size() <= LINES_MAX ? lines : new Excerpt(lines, failure).choose();
    }

    /** The keys and values in the message, without those that were expected as often as they were found. */
    private static List<String> disputed(List<Line> lines, String failure) {
        Set<String> changed =
                lines.stream().flatMap(line -> line.changes().stream()).collect(Collectors.toSet());
        Map<String, Integer> surplus = new LinkedHashMap<>();
        String[] sides = COMPARISON.split(failure, 2);
        for (int side = 0; side < sides.length; side++) {
            int sign = side == 0 ? 1 : -1;
            SEPARATORS
                    .splitAsStream(sides[side])
                    .filter(changed::contains)
                    .forEach(word -> surplus.merge(word, sign, Integer::sum));
        }
        surplus.values().removeIf(count -> count == 0);
        return surplus.keySet().stream().limit(WORDS_MAX).toList();
    }

    private List<Line> choose() {
        List<Integer> own = latestFirst(line -> !line.isOfCluster()).toList();
        if (own.size() <= LINES_MAX) {
            shown.addAll(own);
        }
        Set<List<String>> seen = new HashSet<>();
        latestFirst(Excerpt::isStep)
                .limit(LAST_LINES)
                .filter(i -> seen.add(gist(lines.get(i))))
                .forEach(shown::add);
        List<Integer> chosen = new ArrayList<>();
        Stream.of(Kind.BLOCKED_EVENT_LOOP, Kind.OVERTAKEN_WRITE, Kind.MISSED_CHANGE)
                .flatMap(this::examples)
                .forEach(chosen::add);
        words.stream()
                .flatMap(word ->
                        latestFirst(line -> line.changes().contains(word)).limit(LINES_OF_A_KIND))
                .forEach(chosen::add);
        Stream.of(Kind.LOST_ANSWER, Kind.LOST_LEASE).flatMap(this::examples).forEach(chosen::add);
        chosen.forEach(this::show);
        latestFirst(Excerpt::isExpiry).findFirst().ifPresent(this::showWhyItExpired);
        chosen.forEach(this::showContext);
        chosen.stream().filter(i -> isExpiry(lines.get(i))).forEach(this::showWhyItExpired);
        Stream.of(Kind.KILL, Kind.CUT_OFF, Kind.PAUSE).flatMap(this::examples).forEach(this::show);
        if (shown.stream().noneMatch(i -> lines.get(i).isOfCluster())) {
            latestFirst(line -> line.kind() == Kind.CLUSTER_FAULT)
                    .limit(LINES_OF_A_KIND)
                    .forEach(this::show);
        }
        return shown.stream().map(lines::get).toList();
    }

    /** Those that the failure names; the first, which may have caused the others; the latest. */
    private Stream<Integer> examples(Kind kind) {
        List<Integer> all = latestFirst(line -> line.kind() == kind).toList();
        Stream<Integer> named =
                all.stream().filter(i -> !Collections.disjoint(lines.get(i).changes(), words));
        Stream<Integer> first = all.stream().min(Comparator.naturalOrder()).stream();
        return Stream.concat(named, Stream.concat(first, all.stream()))
                .distinct()
                .limit(LINES_OF_A_KIND);
    }

    /** Its causes, and what its process did just before and after. */
    private void showContext(int index) {
        Line line = lines.get(index);
        latestFirst(other -> line.causes().contains(other.revision())).forEach(this::show);
        List<Integer> own = latestFirst(other -> other.process().equals(line.process()) && other.kind() != Kind.RENEWAL)
                .toList();
        own.stream()
                .filter(i -> i > index && isStep(lines.get(i)))
                .min(Comparator.naturalOrder())
                .ifPresent(this::showOnce);
        own.stream().filter(i -> i < index).findFirst().ifPresent(this::showOnce);
    }

    /** A process that polls would fill the excerpt with one line. */
    private void showOnce(int index) {
        if (shown.stream().noneMatch(i -> gist(lines.get(i)).equals(gist(lines.get(index))))) {
            show(index);
        }
    }

    private static List<String> gist(Line line) {
        return List.of(line.process(), line.text(), line.site());
    }

    private static boolean isExpiry(Line line) {
        return line.kind() == Kind.LOST_LEASE && line.text().contains(LeasedKeys.EXPIRED);
    }

    /** The holder's last good renewal, the first that failed after it, and the longest faults in between. */
    private void showWhyItExpired(int index) {
        Line expiry = lines.get(index);
        Predicate<Line> isOwn = line -> line.process().equals(expiry.process());
        Optional<Integer> renewed = latestFirst(isOwn.and(line -> line.kind() == Kind.RENEWAL))
                .filter(i -> i < index)
                .findFirst();
        long since = renewed.map(i -> lines.get(i).nanos()).orElse(0L);
        Predicate<Line> isBetween =
                line -> line.span().untilNanos() >= since && line.span().fromNanos() < expiry.nanos();
        show(index);
        renewed.ifPresent(this::show);
        latestFirst(isOwn.and(isBetween).and(line -> OWN_TROUBLE.contains(line.kind())))
                .sorted()
                .limit(LINES_OF_A_KIND)
                .forEach(this::show);
        latestFirst(isBetween.and(line -> line.kind() == Kind.CLUSTER_FAULT))
                .sorted(Comparator.comparingLong(i -> -lines.get(i).span().nanos()))
                .limit(FAULTS_OF_A_LOSS)
                .forEach(this::show);
    }

    private static boolean isStep(Line line) {
        return !line.isOfCluster() && !BACKGROUND.contains(line.kind());
    }

    private Stream<Integer> latestFirst(Predicate<Line> wanted) {
        return Stream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1).filter(i -> wanted.test(lines.get(i)));
    }

    private void show(int index) {
        boolean isOfCluster = lines.get(index).isOfCluster();
        long alike = shown.stream()
                .filter(i -> lines.get(i).isOfCluster() == isOfCluster)
                .count();
        if (alike < (isOfCluster ? CLUSTER_LINES_MAX : LINES_MAX)) {
            shown.add(index);
        }
    }
}
