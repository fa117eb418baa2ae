package dev.akkad.tools.kubernetes;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The sizes of a release's two StatefulSets.
 *
 * @param name of the voters' StatefulSet
 * @param replicas the members with {@code --replica}
 */
record Scale(String name, int voters, int replicas) {
    static final String REPLICA_SUFFIX = "-replica";

    /** Whether a pod of this name belongs to the release, at some scale. */
    static boolean isPodOf(String name, String pod) {
        return pod.matches(Pattern.quote(name) + "(" + REPLICA_SUFFIX + ")?-\\d+");
    }

    List<String> voterPods() {
        return pods(name, voters).toList();
    }

    boolean isVoter(String pod) {
        return !pod.startsWith(name + REPLICA_SUFFIX + "-");
    }

    List<String> pods() {
        return Stream.concat(pods(name, voters), pods(name + REPLICA_SUFFIX, replicas))
                .toList();
    }

    private static Stream<String> pods(String set, int count) {
        return IntStream.range(0, count).mapToObj(ordinal -> set + "-" + ordinal);
    }

    /** Scaling to zero stops the cluster, and removes no member. */
    boolean isScaledAway(String pod) {
        return voters > 0 && isPodOf(name, pod) && !pods().contains(pod);
    }
}
