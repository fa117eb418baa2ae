package dev.akkad.it.site;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Counts the live objects of each class that may be a leak. */
final class LiveObjects {
    static final String STRING = "java.lang.String";
    private static final String BYTES = "[B";

    private static final Pattern HISTOGRAM_ROW = Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +(\\S+)");

    /**
     * A bounded buffer of a member that is not yet full after the warm-up. Elements beyond its capacity count.
     *
     * @param strings how many each element owns
     * @param others the classes of the other objects that each element owns
     */
    private record Buffer(String element, long capacity, int strings, List<String> others) {}

    private static final List<Buffer> BUFFERS = List.of(
            new Buffer(
                    "dev.akkad.api.console.Sample",
                    900,
                    1,
                    List.of("java.util.ImmutableCollections$ListN", "[Ljava.lang.Object;")),
            new Buffer("dev.akkad.api.console.EventLog$Event", 900, 1, List.of()),
            // The strings are the token, its user and the id of that user's password.
            new Buffer(
                    "dev.akkad.member.client.auth.Jwt$Verified",
                    1000,
                    3,
                    List.of("dev.akkad.member.client.auth.Jwt$Claims", "java.util.LinkedHashMap$Entry")),
            // Akka's caches of actor paths gain a few with each restart of a peer. The paths themselves still count.
            new Buffer("akka.remote.RemoteActorRef", 1024, 9, List.of()));

    private LiveObjects() {}

    /**
     * @param histogram the output of {@code jcmd GC.class_histogram}
     * @param internedStrings the compilers intern the constants of each method that they reach, and do so for hours
     */
    static Map<String, Long> count(String histogram, long internedStrings) {
        Map<String, Long> objects = new HashMap<>();
        HISTOGRAM_ROW
                .matcher(histogram)
                .results()
                .forEach(row -> objects.merge(row.group(2), Long.valueOf(row.group(1)), Long::sum));
        long strings = internedStrings;
        for (Buffer buffer : BUFFERS) {
            long elements = Math.min(objects.getOrDefault(buffer.element(), 0L), buffer.capacity());
            subtract(objects, buffer.element(), elements);
            buffer.others().forEach(type -> subtract(objects, type, elements));
            strings += elements * buffer.strings();
        }
        subtract(objects, STRING, strings);
        subtract(objects, BYTES, strings);
        return objects;
    }

    private static void subtract(Map<String, Long> objects, String type, long amount) {
        objects.computeIfPresent(type, (any, count) -> count - amount);
    }
}
