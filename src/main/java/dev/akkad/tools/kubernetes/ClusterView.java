package dev.akkad.tools.kubernetes;

import dev.akkad.machine.lineage.Position;
import dev.akkad.member.membership.recovery.Sighting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a linearizable read of the cluster has found. */
sealed interface ClusterView {
    /** Members that answer with an error may have a majority. */
    default List<Sighting> sightings() {
        if (this instanceof Refusing refusing) {
            return List.of(Sighting.serving("its service, as far as this error tells: " + refusing.reason()));
        }
        return this instanceof Serving ? List.of(Sighting.serving("its service")) : List.of();
    }

    record Serving(Position position, List<Member> members) implements ClusterView {
        List<String> voters() {
            return members.stream().filter(Member::isVoter).map(Member::pod).toList();
        }

        /** The ids of the members that belong to the release, by pod. */
        Map<String, Long> idsIn(Scale scale) {
            Map<String, Long> ids = new TreeMap<>();
            members.stream()
                    .filter(member -> Scale.isPodOf(scale.name(), member.pod()))
                    .forEach(member -> ids.put(member.pod(), member.id()));
            return ids;
        }
    }

    /** No majority has answered. */
    record Silent(String reason) implements ClusterView {}

    /** It has answered with an error, so that its state is unknown. */
    record Refusing(String reason) implements ClusterView {}

    /** @param pod the first label of its peer URL's host; a member has no name until it has started */
    record Member(long id, String pod, boolean isVoter) {}
}
