package dev.akkad.kubernetes;

import dev.akkad.lineage.Position;
import java.util.List;

/** What a linearizable read of the cluster has found. */
sealed interface ClusterView {
    record Serving(Position position, List<Member> members) implements ClusterView {}

    /** No majority has answered. */
    record Silent(String reason) implements ClusterView {}

    /** It has answered with an error, so that its state is unknown. */
    record Refusing(String reason) implements ClusterView {}

    /** @param pod the first label of its peer URL's host; a member has no name until it has started */
    record Member(long id, String pod, boolean isVoter) {}
}
