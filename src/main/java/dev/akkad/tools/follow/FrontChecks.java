package dev.akkad.tools.follow;

import dev.akkad.base.tls.ClientTls;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the fronts lead where they should, and that clients stay on them. */
record FrontChecks(Roster source, Roster target) {
    /**
     * @param listener with the member's own host in place of a wildcard
     * @param upstream as the member sees it
     */
    private record Front(Roster.Node owner, Address listener, Address upstream) {
        /** Another host's loopback cannot be dialled, but a member listens on the same port for its peers' clients. */
        Address reachableUpstream() {
            return upstream.isLoopback() && !owner.address().isLoopback()
                    ? upstream.onHost(owner.address().host())
                    : upstream;
        }

        boolean isAt(Address address) {
            return new InetSocketAddress(listener.host(), listener.port())
                    .equals(new InetSocketAddress(address.host(), address.port()));
        }

        String title() {
            return "the front " + listener.authority() + " of " + owner.title();
        }
    }

    private static List<Front> fronts(Roster side) throws RpcException, Failure, InterruptedException {
        List<Front> fronts = new ArrayList<>();
        for (Roster.Node node : side.cluster().hasStandbyState() ? side.nodes() : List.<Roster.Node>of()) {
            StandbyStatus status = node.client().status();
            for (int i = 0; i < status.getFrontsCount(); i++) {
                Address listener = Address.parse(status.getFronts(i));
                boolean isWildcard = listener.host().matches("[0.:]+");
                fronts.add(new Front(
                        node,
                        isWildcard ? listener.onHost(node.address().host()) : listener,
                        Address.parse(status.getUpstreams(i))));
            }
        }
        return fronts;
    }

    private List<Front> all() throws RpcException, Failure, InterruptedException {
        return Stream.concat(fronts(source).stream(), fronts(target).stream()).toList();
    }

    private boolean isOfSource(Front front) {
        return source.nodes().contains(front.owner());
    }

    /** Through a front, the command would cut its own connection, and could not even abort. */
    List<Risk> endpoints() throws RpcException, Failure, InterruptedException {
        List<Front> fronts = all();
        return Stream.of(source, target)
                .flatMap(side -> Stream.concat(
                        side.cluster().settings().addresses().stream(),
                        side.nodes().stream().map(Roster.Node::address)))
                .distinct()
                .filter(address -> fronts.stream().anyMatch(front -> front.isAt(address)))
                .map(address -> Risk.fatal(
                        address.text() + " is a front, which the cut-over closes",
                        "List each member by one of its --listen-client-urls."))
                .toList();
    }

    List<Risk> upstreams() throws RpcException, Failure, InterruptedException {
        List<Risk> risks = new ArrayList<>();
        for (Front front : all()) {
            if (upstreamOf(front).isEmpty()) {
                // The target's fronts relay only until the cut-over, and the source's from then on.
                risks.add(new Risk(
                        isOfSource(front) ? Risk.Severity.FAILED : Risk.Severity.WARNING,
                        "%s relays to %s, where no member of the %s answers this command"
                                .formatted(
                                        front.title(),
                                        front.upstream().text(),
                                        otherSide(front).cluster().role()),
                        "Run one there, or restart the members one by one with another --front."));
            }
        }
        for (Roster.Node node : source.nodes()) {
            if (source.cluster().hasStandbyState()
                    && node.metrics()
                            .filter(page -> page.value("akkad_front_relaying") > 0)
                            .isPresent()) {
                risks.add(Risk.fatal(
                        "the fronts of " + node.title() + " already relay",
                        "If the source should serve them, restart it with --front-serves."));
            }
        }
        if (all().isEmpty()) {
            risks.add(
                    Risk.warning("no member has a --front", "Clients will fail until they are pointed at the target."));
        }
        return risks;
    }

    private Roster otherSide(Front front) {
        return isOfSource(front) ? target : source;
    }

    /** The member of the other cluster to which it relays. */
    private Optional<Roster.Node> upstreamOf(Front front) throws InterruptedException {
        Roster other = otherSide(front);
        Address address = front.reachableUpstream();
        Optional<StatusResponse> status =
                other.cluster().hasSameSecurity(address) ? other.cluster().identify(address) : Optional.empty();
        return status.map(StatusResponse::getHeader)
                .filter(header -> header.getClusterId() == other.cluster().id())
                .flatMap(header -> other.nodes().stream()
                        .filter(node -> node.member().getID() == header.getMemberId())
                        .findFirst());
    }

    /** A front relays TLS untouched, so its clients see the certificates of both clusters. */
    List<Risk> certificates() throws RpcException, IOException, Failure, InterruptedException {
        List<Risk> risks = new ArrayList<>();
        for (Front front : all()) {
            if (front.upstream().security() == Address.Security.ALWAYS) {
                for (Roster.Node node : Stream.concat(Stream.of(front.owner()), upstreamOf(front).stream())
                        .toList()) {
                    certificate(node, front).ifPresent(risks::add);
                }
            }
        }
        return risks;
    }

    private static Optional<Risk> certificate(Roster.Node node, Front front) throws IOException {
        ClientSettings settings = node.client().settings();
        ClientTls tls = settings.tls();
        if (tls == null || !settings.usesTls(node.address())) {
            return Optional.of(Risk.warning(
                    "the certificate of " + node.title() + " cannot be checked",
                    "List the member by a URL with https."));
        }
        return tls.mismatch(
                        node.address().host(),
                        node.address().port(),
                        front.listener().host())
                .map(reason -> Risk.failure(
                        "the certificate of %s does not cover %s: %s".formatted(node.title(), front.title(), reason),
                        "Issue one that also names the host at which clients reach the front."));
    }

    /** A client that has discovered the members may keep no stream open, and then its question is the only trace. */
    List<Risk> discovery() throws RpcException, Failure, InterruptedException {
        List<Front> fronts = all();
        List<String> advertised = source.cluster().startedMembers().stream()
                .flatMap(member -> member.getClientURLsList().stream())
                .filter(url -> fronts.stream().noneMatch(front -> front.isAt(Address.parse(url))))
                .toList();
        if (fronts.isEmpty() || advertised.isEmpty()) {
            return List.of();
        }
        long questions = new ClientChecks(source, target).questionsForMembers();
        return List.of(new Risk(
                questions > 0 ? Risk.Severity.FAILED : Risk.Severity.WARNING,
                "the source advertises " + String.join(", ", advertised)
                        + ", so clients that discover members bypass the fronts"
                        + (questions > 0 ? "; it was asked for them " + questions + " times" : ""),
                "Let it advertise the fronts, or switch discovery off (Vault: sync = \"false\")."));
    }
}
