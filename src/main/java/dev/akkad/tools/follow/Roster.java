package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.session.MetricsPage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The members of a cluster that have started, each through a given endpoint or else an advertised URL. */
final class Roster implements AutoCloseable {
    /** A member that answers. */
    record Node(Member member, String version, Cluster client) {
        Address address() {
            return client.settings().addresses().get(0);
        }

        /** For messages. */
        String title() {
            return "member " + member.getName() + " of the " + client.role();
        }

        /** Empty if they are served elsewhere, as with {@code --listen-client-http-urls}. */
        Optional<MetricsPage> metrics() {
            try {
                return Optional.of(MetricsPage.of(address(), client.settings()));
            } catch (IOException e) {
                return Optional.empty();
            }
        }
    }

    private final Cluster cluster;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Long, Member> missing = new LinkedHashMap<>();

    private Roster(Cluster cluster) {
        this.cluster = cluster;
    }

    static Roster of(Cluster cluster) throws RpcException, InterruptedException {
        Roster roster = new Roster(cluster);
        Set<Address> addresses = new LinkedHashSet<>(cluster.settings().addresses());
        for (Member member : cluster.startedMembers()) {
            roster.missing.put(member.getID(), member);
            member.getClientURLsList().stream()
                    .map(Address::parse)
                    .filter(cluster::hasSameSecurity)
                    .forEach(addresses::add);
        }
        for (Iterator<Address> left = addresses.iterator(); left.hasNext() && !roster.missing.isEmpty(); ) {
            roster.add(left.next());
        }
        return roster;
    }

    private void add(Address address) throws InterruptedException {
        StatusResponse status = cluster.identify(address).orElse(StatusResponse.getDefaultInstance());
        ResponseHeader header = status.getHeader();
        if (header.getClusterId() == cluster.id() && missing.containsKey(header.getMemberId())) {
            nodes.add(new Node(missing.remove(header.getMemberId()), status.getVersion(), cluster.at(address)));
        }
    }

    Cluster cluster() {
        return cluster;
    }

    List<Node> nodes() {
        return List.copyOf(nodes);
    }

    List<Node> voters() {
        return nodes.stream().filter(node -> !node.member().getIsLearner()).toList();
    }

    /** The members that do not answer. */
    List<Member> missing() {
        return List.copyOf(missing.values());
    }

    /** A client that also fails over to the members that the given endpoints omit. */
    Cluster throughAll() {
        return cluster.at(Stream.concat(
                        cluster.settings().addresses().stream(), nodes.stream().map(Node::address))
                .distinct()
                .toList());
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.client().close());
    }
}
