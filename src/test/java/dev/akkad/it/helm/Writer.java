package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A pod that puts new keys at the first three members, and logs those that were acknowledged. */
final class Writer {
    private static final Pattern ACKNOWLEDGED = Pattern.compile("(?m)^(\\S+) .*\"revision\":\"(\\d+)\"");

    private final Operator operator;
    private final Set<String> forgiven = new TreeSet<>();

    /** Each key is valid base64 as it stands. */
    Writer(Operator operator) {
        this.operator = operator;
        operator.startPod("writer", "akkad:current", "\"emptyDir\": {}", """
                for ((i = 100000; i < 200000; i++)); do
                  answer=$(curl -fsm 3 akkad-$((i % 3)).akkad:2379/v3/kv/put -d '{"key": "ww'$i'"}') &&
                    echo "ww$i $answer"
                  sleep 0.3
                done""");
        operator.await("kubectl wait --for=condition=Ready pod/writer");
    }

    /** The revisions by key. */
    private SortedMap<String, Long> acknowledged() {
        SortedMap<String, Long> revisions = new TreeMap<>();
        ACKNOWLEDGED
                .matcher(operator.sh("kubectl logs writer"))
                .results()
                .forEach(line -> revisions.put(line.group(1), Long.parseLong(line.group(2))));
        return revisions;
    }

    /** Of the last write that was acknowledged. */
    long revision() {
        return acknowledged().values().stream().reduce(0L, Math::max);
    }

    void awaitWrites(int count) {
        int before = acknowledged().size();
        operator.await("writes are acknowledged", () -> acknowledged().size() >= before + count);
    }

    /** Writes go on, and each of the first members has all that were acknowledged. */
    void check(int members) {
        awaitWrites(1);
        SortedMap<String, Long> expected = acknowledged();
        assertThat(List.copyOf(expected.values()))
                .as("the revision never goes back")
                .isSorted()
                .doesNotHaveDuplicates();
        expected.keySet().removeAll(forgiven);
        for (int i = 0; i < members; i++) {
            String range = "curl -fsS localhost:2379/v3/kv/range -d '{\"key\": \"AA==\", \"range_end\": \"AA==\"}'";
            assertThat(operator.exec("akkad-" + i, range)).contains(expected.keySet());
        }
    }

    /** Stops expecting the writes between these revisions. */
    void forgive(long after, long before) {
        acknowledged().forEach((key, revision) -> {
            if (revision > after && revision < before) {
                forgiven.add(key);
            }
        });
    }
}
