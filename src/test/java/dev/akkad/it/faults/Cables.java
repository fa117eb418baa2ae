package dev.akkad.it.faults;

import dev.akkad.it.cluster.TestCluster;
import java.util.OptionalLong;

/** A {@link PeerProxy} between the members of a test's cluster. */
final class Cables extends PeerProxy implements Wires {
    private final TestCluster cluster;

    private Cables(TestCluster cluster) {
        super(member ->
                cluster.isAlive(member) ? OptionalLong.of(cluster.member(member).pid()) : OptionalLong.empty());
        this.cluster = cluster;
    }

    /** Call before any member is first started. */
    static Cables lay(TestCluster cluster) {
        Cables cables = new Cables(cluster);
        cluster.members().forEach(member -> member.advertise(cables.add(member.listener())));
        return cables;
    }

    @Override
    public TestCluster cluster() {
        return cluster;
    }
}
