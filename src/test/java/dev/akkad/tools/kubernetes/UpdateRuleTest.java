package dev.akkad.tools.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UpdateRuleTest {
    /** A pod is its phase, with + if it is updated, x if it is deleted, and ? if it does not answer. */
    private static UpdateRule updates(String description) {
        List<String> words = List.of(description.split(" ", -1));
        List<Pod> pods = new ArrayList<>();
        Set<String> answering = new TreeSet<>();
        for (String word : words) {
            String name = "a-" + pods.size();
            pods.add(new Pod(
                    name,
                    name,
                    Pod.Phase.valueOf(word.replaceAll("[^A-Z]", "")),
                    word.contains("x"),
                    false,
                    !word.contains("+")));
            if (word.startsWith("READY") && !word.contains("?")) {
                answering.add(name);
            }
        }
        return new UpdateRule(
                new ClusterState(Map.of(), "uid"), new Scale("a", words.size(), 0), pods, answering::contains);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            READY READY READY                | a-2
            READY READY READY+               | a-1
            LOST READY READY                 | NOT_SPARE
            LOST READY READY READY READY     | a-4
            READY? READY READY               | NOT_SPARE
            RUNNING READY READY              | a-0
            RUNNINGx READY READY             | ANOTHER_POD_RESTARTS
            READY READY READYx               | ANOTHER_POD_RESTARTS
            READY READY EXITED+              | ANOTHER_POD_RESTARTS
            EXITED READY EXITED+             | ANOTHER_POD_RESTARTS
            RUNNING RUNNING EXITED+          | NO_READY_POD_OUTDATED
            RUNNING RUNNING RUNNING+         | a-1
            RUNNING RUNNING RUNNINGx         | a-1
            READY+ READY+ EXITED             | a-2
            PENDING PENDING PENDING+         | a-1
            PREPARING PREPARING PREPARING+   | a-1
            EXITED EXITED PENDING+           | a-1
            RUNNING RUNNING PENDING+         | a-1
            EXITED RUNNING+ PENDING+         | a-0
            EXITED EXITED+ PENDING+          | NO_READY_POD_OUTDATED
            EXITED PENDING+ PENDING+         | NO_READY_POD_OUTDATED
            EXITED PENDING+                  | NO_READY_POD_OUTDATED
            EXITED EXITED CREATING+          | NO_READY_POD_OUTDATED
            CREATING CREATING CREATING+      | a-1
            EXITED READY PENDING+            | ANOTHER_POD_RESTARTS
            READY READY READY READY PENDING+ | ANOTHER_POD_RESTARTS
            READY                            | a-0
            READY READY+                     | a-0
            READY? READY                     | NOT_SPARE
            """)
    void theControllerTakesAReadyVoterOnlyWhileOneIsSpare(String pods, String expected) {
        UpdateRule.Decision decision = updates(pods).decide(true);

        assertThat(decision instanceof UpdateRule.Replace next ? next.pod().name() : decision.toString())
                .isEqualTo(expected);
        assertThat(updates(pods).decide(false) instanceof UpdateRule.Replace next
                        && next.pod().isReady())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"READY READYx READYx", "READY+ READY+x READY+x"})
    void ofTwoHooksThatWaitOnlyOneGoesOnAlsoAfterARollback(String pods) {
        UpdateRule updates = updates(pods);

        assertThat(updates.pods())
                .filteredOn(updates::isSpare)
                .extracting(Pod::name)
                .containsExactly("a-2");
    }

    @ParameterizedTest
    @CsvSource({"False, PENDING", "True, CREATING", "'', CREATING"})
    void onlyAPodThatTheSchedulerCannotPlaceIsPending(String scheduled, Pod.Phase expected) {
        ObjectNode pod = JsonNodeFactory.instance.objectNode();
        ArrayNode conditions = pod.putObject("status").putArray("conditions");
        if (!scheduled.isEmpty()) {
            conditions.addObject().put("type", "PodScheduled").put("status", scheduled);
        }

        assertThat(Pod.of(pod, false).phase()).isEqualTo(expected);
    }

    @Test
    void aSmallClusterIsWarned() {
        assertThat(updates("READY READY+").progress()).endsWith("a-0; each voter's restart stops all writes");
    }
}
