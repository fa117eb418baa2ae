package dev.akkad.server;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.port.Inquiry;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.peer.remote.Roster;
import dev.akkad.server.config.InitialCluster;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.directory.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Finds the identity of a new member by asking the running cluster that it was added to. */
final class Joining {
    /** On a busy machine a newly started JVM can take ten seconds to send its first message. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Joining() {}

    /**
     * Queries the other members of the initial cluster.
     *
     * @param before the identity from an earlier attempt, kept if no peer answers
     * @throws StartupException with etcd's text if this member has not been added
     */
    static Identity join(ServerSettings settings, RemoteSettings remote, Optional<Identity> before) throws IOException {
        return Inquiry.ask(remote, others(settings), PATIENCE)
                .map(roster -> identity(
                        settings.name(),
                        settings.peer().initialCluster(),
                        roster,
                        id -> advise(settings, remote, roster, id)))
                .or(() -> before)
                .orElseThrow(() -> StartupException.refused("cannot fetch cluster info from peer urls: could not"
                        + " retrieve cluster information from the given URLs"));
    }

    private static void advise(ServerSettings settings, RemoteSettings remote, Roster roster, long id) {
        try {
            Inquiry.withProbe(remote, probe -> Replacement.advise(settings, roster, id, probe));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Peer URLs of the initial cluster, without this member's own. */
    static List<String> others(ServerSettings settings) {
        return urlsOfOthers(settings).stream().flatMap(List::stream).toList();
    }

    /** The same, by member. */
    static List<List<String>> urlsOfOthers(ServerSettings settings) {
        List<List<String>> others = new ArrayList<>();
        settings.peer().initialCluster().peerUrlsByName().forEach((name, urls) -> {
            if (!name.equals(settings.name())) {
                others.add(EtcdUrl.texts(urls));
            }
        });
        return others;
    }

    /** The initial cluster must list every member at its peer URL, and this member must not have started before. */
    static Identity identity(String name, InitialCluster cluster, Roster roster, LongConsumer ifBootstrapped) {
        SortedMap<String, MemberRecord> byName = new TreeMap<>();
        String reason = roster.members().size() == cluster.size() ? null : "member count is unequal";
        for (MemberRecord member : roster.members()) {
            String found = nameOf(member, cluster);
            if (reason == null && found == null) {
                reason = "PeerURLs: no match found for existing member (" + Long.toHexString(member.id()) + ", "
                        + list(member.peerUrls()) + "), last resolver error (<nil>)";
            } else if (found != null) {
                byName.put(found, member); // unnamed members are never looked up
            }
        }
        if (reason != null) {
            throw StartupException.refused("error validating peerURLs " + text(roster) + ": " + reason);
        }
        MemberRecord self = byName.get(name);
        if (self == null) {
            throw StartupException.refused(
                    "couldn't find local name \"" + name + "\" in the initial cluster configuration");
        }
        if (!self.clientUrls().isEmpty()) {
            // It has voted and acknowledged entries with a log that is now lost, so it must not reuse this id.
            ifBootstrapped.accept(self.id());
            throw StartupException.refused("member " + Long.toHexString(self.id()) + " has already been bootstrapped");
        }
        return new Identity(roster.clusterId(), self.id(), name);
    }

    private static @Nullable String nameOf(MemberRecord member, InitialCluster cluster) {
        List<String> urls = member.peerUrls().stream().sorted().toList();
        for (var named : cluster.peerUrlsByName().entrySet()) {
            if (EtcdUrl.texts(named.getValue()).stream().sorted().toList().equals(urls)) {
                return named.getKey();
            }
        }
        boolean isUnnamed = EtcdUrl.texts(cluster.unnamed()).containsAll(urls);
        return isUnnamed ? InitialCluster.UNNAMED : null;
    }

    /** As Go prints etcd's cluster. */
    private static String text(Roster roster) {
        List<String> members = new ArrayList<>();
        for (MemberRecord member : roster.members()) {
            members.add("&{ID:" + Long.toHexString(member.id()) + " RaftAttributes:{PeerURLs:" + list(member.peerUrls())
                    + " IsLearner:" + member.learner() + "} Attributes:{Name:" + member.name() + " ClientURLs:"
                    + list(member.clientUrls()) + "}}");
        }
        return "{ClusterID:" + Long.toHexString(roster.clusterId()) + " Members:[" + String.join(" ", members)
                + "] RemovedMemberIDs:[]}";
    }

    private static String list(List<String> texts) {
        return "[" + String.join(" ", texts) + "]";
    }
}
