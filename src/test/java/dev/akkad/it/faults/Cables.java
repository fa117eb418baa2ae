package dev.akkad.it.faults;

import dev.akkad.bench.compare.process.DelayProxy;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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

    /** The same between members that are a round trip of {@code distance} apart. */
    static Cables lay(TestCluster cluster, DelayProxy distance) throws IOException {
        Cables cables = new Cables(cluster);
        for (ClusterMember member : cluster.members()) {
            int delayedPort = distance.add(member.peerPort());
            member.advertise(cables.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), delayedPort)));
        }
        return cables;
    }

    @Override
    public TestCluster cluster() {
        return cluster;
    }
}
