package dev.akkad.tools.kubernetes;

import static dev.akkad.tools.kubernetes.Examples.NOW;
import static dev.akkad.tools.kubernetes.Examples.OURS;
import static dev.akkad.tools.kubernetes.Examples.at;
import static dev.akkad.tools.kubernetes.Examples.backup;
import static dev.akkad.tools.kubernetes.Examples.bootstrap;
import static dev.akkad.tools.kubernetes.Examples.data;
import static dev.akkad.tools.kubernetes.Examples.pod;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.tools.kubernetes.Bootstrap.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The backup has revision 10. A pod's name is also its uid. */
final class ClusterRuleTest {
    private final ClusterState state = new ClusterState(Map.of(), "uid");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the state | the pods | the cluster | the decision begins with
            new                  | empty empty empty      | silent   | Request[source=EMPTY]
            new                  | empty empty unknown    | silent   | FIRST_REPORTS
            served               | empty empty empty      | silent   | Request[source=BACKUP]
            served               | empty empty aside-10   | silent   | Request[source=BACKUP]
            served               | empty empty aside-11   | silent   | DATA_ASIDE
            served               | empty empty unknown    | silent   | DATA_MAY_RETURN
            served               | empty empty            | silent   | DATA_MAY_RETURN
            served               | empty empty refused-9  | silent   | DATA_REFUSED
            served               | empty empty admitted   | silent   | ONLY_JOINERS_LEFT
            served               | ready ready empty      | serving  | Maintain
            served               | ready ready empty      | silent   | Unreadable[error=e, admitsPods=false]
            served               | ready empty empty      | refusing | Unreadable[error=e, admitsPods=true]
            served withdrawn     | empty empty empty      | silent   | WITHDRAWN
            served automatic     | empty empty empty      | silent   | Continue
            served automatic     | empty empty data-9     | silent   | DATA_RETURNED
            served survivor      | ready ready ready      | serving  | MAJORITY_RETURNED
            survivor forcing     | ready ready ready      | serving  | Continue
            automatic completed  | empty empty refused-9  | silent   | FOUNDER_STARTING
            """)
    void theControllerBootstrapsByItselfOnlyWhereNoDataCount(String past, String pods, String view, String expected) {
        ClusterRule rule = rule(past, pods);
        Map<String, String> before = state.data();

        ClusterRule.Decision decision = rule.decide(
                switch (view) {
                    case "serving" -> new ClusterView.Serving(at(OURS, 10), List.of());
                    case "refusing" -> new ClusterView.Refusing("e");
                    default -> new ClusterView.Silent("e");
                });

        assertThat(decision.toString()).startsWith(expected);
        assertThat(state.data()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            survivor                 | data-10 empty empty | Stopping
            survivor stopped         | data-10 ready empty | Stopping
            survivor stopped         | unknown empty empty | NO_REPORT
            survivor stopped         | data-10 empty empty | MAY_FORCE
            survivor stopped         | data-9 empty empty  | Failed
            survivor stopped         | empty empty empty   | Failed
            survivor stopped forcing | data-10 empty empty | AT_WORK
            automatic stopped        | failed empty empty  | Failed
            automatic stopped        | built empty unknown | AT_WORK
            automatic stopped        | built empty empty   | Done
            """)
    void aBootstrapCompletesOnlyAfterEveryMemberHasStopped(String past, String pods, String expected) {
        ClusterRule rule = rule(past, pods);
        Map<String, String> before = state.data();

        assertThat(rule.progress(state.bootstrap().orElseThrow()).toString()).startsWith(expected);
        assertThat(state.data()).isEqualTo(before);
    }

    private ClusterRule rule(String past, String description) {
        List.of(past.split(" ", -1)).forEach(this::remember);
        List<Pod> pods = new ArrayList<>();
        Map<String, Report> reports = new TreeMap<>();
        for (String word : description.split(" ", -1)) {
            String name = "a-" + pods.size();
            Pod pod = pod(name, name, word.equals("ready") ? Pod.Phase.READY : Pod.Phase.PREPARING);
            pods.add(pod);
            if (word.equals("admitted")) {
                state.admit(pod);
            } else if (!word.equals("unknown")) {
                reports.put(name, report(name, word.split("-", -1)));
            }
        }
        return new ClusterRule(
                state, new Volumes("shop", new Scale("a", 3, 0), pods, reports), () -> backup(at(OURS, 10)));
    }

    /** The words are what the pod says, and then the revision of its data if it has any. */
    private static Report report(String uid, String[] words) {
        String name = words[0].equals("aside") ? "data.removed" : "data";
        List<DataDirectory> held =
                words.length == 1 ? List.of() : List.of(data(name, at(OURS, Long.parseLong(words[1]))));
        Report.Attempt attempt = switch (words[0]) {
            case "built" -> new Report.Attempt(50, "");
            case "failed" -> new Report.Attempt(50, "the key is wrong");
            default -> Report.Attempt.NONE;
        };
        return new Report(uid, true, held, words[0].equals("refused") ? "is old" : "", Report.NOT_BEHIND, attempt);
    }

    private void remember(String event) {
        switch (event) {
            case "new" -> {}
            case "served" -> state.recordServing(at(OURS, 10), Map.of("a-0", 1L, "a-1", 2L, "a-2", 3L), NOW);
            case "automatic" -> state.request(Bootstrap.automatic(50, "a-0", Source.BACKUP), List.of());
            case "survivor" -> state.request(bootstrap("a-0", Source.SURVIVOR), List.of());
            case "stopped" -> state.setStopping(List.of());
            case "forcing" -> state.permitForcing("a-0");
            case "withdrawn" -> state.withdrawBootstrap();
            case "completed" -> state.completeBootstrap(state.bootstrap().orElseThrow(), "a-0", NOW);
            default -> throw new IllegalArgumentException(event);
        }
    }
}
