package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.EnumNames;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.health.verdict.Verdicts;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The current findings, and since when each has held. Used on the page's loop. */
final class FindingLog {
    private final Map<Finding.Kind, Long> since = new EnumMap<>(Finding.Kind.class);
    private List<Finding> findings = List.of();

    /** Returns all that hold, the worst first. */
    List<Finding> judge(ClusterView view) {
        findings = Verdicts.of(view);
        since.keySet().retainAll(findings.stream().map(Finding::kind).toList());
        findings.forEach(
                finding -> since.putIfAbsent(finding.kind(), finding.since() == 0 ? view.now() : finding.since()));
        return findings;
    }

    /** @param endpoint this member's client URL */
    void write(ObjectNode line, String endpoint, boolean hasUsers) {
        ArrayNode all = line.putArray("findings");
        for (Finding finding : findings) {
            ObjectNode to = all.addObject()
                    .put("kind", EnumNames.of(finding.kind()))
                    .put("severity", EnumNames.of(finding.kind().severity))
                    .put("title", finding.kind().title)
                    .put("headline", finding.headline())
                    .put("since", since.get(finding.kind()));
            finding.because().forEach(to.putArray("because")::add);
            finding.members().stream().map(MemberView::name).forEach(to.putArray("members")::add);
            ArrayNode steps = to.putArray("advice");
            for (Finding.Advice advice : withCredentials(finding.advice(), endpoint.contains("s://"), hasUsers)) {
                ArrayNode commands =
                        steps.addObject().put("text", advice.text()).putArray("commands");
                advice.commands().forEach(command -> commands.add(command.line(List.of(endpoint))));
            }
        }
        line.set("verdict", all.get(0));
    }

    /** A member cannot know where the user keeps these. */
    private static List<Finding.Advice> withCredentials(List<Finding.Advice> advice, boolean hasTls, boolean hasUsers) {
        if (!hasTls && !hasUsers
                || advice.stream().allMatch(step -> step.commands().isEmpty())) {
            return advice;
        }
        String text = (hasTls ? "Export your ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY for the commands. " : "")
                + (hasUsers ? "The commands need the root role: export ETCDCTL_USER." : "");
        return Stream.concat(Stream.of(new Finding.Advice(text.strip(), List.of())), advice.stream())
                .toList();
    }
}
