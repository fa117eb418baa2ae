package dev.akkad.server;

import dev.akkad.base.Shell;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.port.Probe;
import dev.akkad.member.peer.remote.Roster;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.store.DataDir;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the commands, ready to paste, that give a new identity to a member that lost its data or is a duplicate. */
final class Replacement {
    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);

    private Replacement() {}

    /** Blocks to learn whether the member still runs: then it must not be removed. Logs nothing for a non-member. */
    static void advise(ServerSettings settings, Roster roster, long memberId, Probe probe) {
        IdentityCheck.find(roster, member -> member.id() == memberId)
                .ifPresent(
                        member -> advise(settings, roster, member, IdentityCheck.runsElsewhere(probe, roster, member)));
    }

    static void advise(ServerSettings settings, Roster roster, MemberRecord member, boolean isDuplicate) {
        List<String> lines = isDuplicate
                ? linesForDuplicate(roster, member, settings)
                : lines(roster, member.id(), settings.name(), settings.witnessFile() != null);
        if (!lines.isEmpty()) {
            LOG.warn("the commands below need ETCDCTL_USER exported if authentication is on, and with TLS"
                    + " ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY");
        }
        lines.forEach(LOG::warn);
    }

    /** @param name this member's {@code --name}; the cluster may not know it */
    static List<String> lines(Roster roster, long lost, String name, boolean hasWitness) {
        MemberRecord old =
                IdentityCheck.find(roster, member -> member.id() == lost).orElse(null);
        if (old == null) {
            return List.of();
        }
        MemberRecord added = new MemberRecord(0, name, old.peerUrls(), List.of(), old.learner());
        List<MemberRecord> after = roster.members().stream()
                .map(member -> member.id() == lost ? added : member)
                .toList();
        boolean isMajorityLost = !old.learner()
                && after.stream().filter(member -> !member.learner()).count() <= 2;
        if (hasWitness && !old.learner()) {
            return linesWithWitness(lost, added, after);
        }
        return List.of(
                "this member has lost its data; add it again as a new member with these commands and settings"
                        + (isMajorityLost
                                ? " (the rest is no majority: instead of the removal, restart the surviving member"
                                        + " once with --force-new-cluster):"
                                : ":"),
                akkadctl(after) + "member remove " + Long.toHexString(lost),
                akkadctl(after) + memberAdd(added),
                joinFlags(after));
    }

    /** A cluster with a witness takes a new voter only by a promotion. */
    private static List<String> linesWithWitness(long lost, MemberRecord added, List<MemberRecord> after) {
        return List.of(
                "this member has lost its data; add it again as a new member with these commands and settings"
                        + " (if akkadctl status says that the other member waits, that one may lack writes:"
                        + " see docs/repair/lost-data.md instead):",
                akkadctl(after) + "member remove " + Long.toHexString(lost),
                akkadctl(after) + memberAdd(added) + " --learner",
                joinFlags(after),
                akkadctl(after) + "member promote " + Shell.quote(added.name()));
    }

    /** Adds a learner, because a wrong guess of its URL must not cost the majority. Deletes no data. */
    static List<String> linesForDuplicate(Roster roster, MemberRecord original, ServerSettings settings) {
        String name = unused(
                settings.name(),
                text -> roster.members().stream()
                        .anyMatch(member -> member.name().equals(text)));
        String url = unusedUrl(roster, settings);
        MemberRecord added = new MemberRecord(0, name, List.of(url), List.of(), true);
        List<MemberRecord> after =
                Stream.concat(roster.members().stream(), Stream.of(added)).toList();
        return List.of(
                "member " + Long.toHexString(original.id()) + " is already running at "
                        + String.join(",", original.peerUrls())
                        + "; leave this duplicate stopped, or add it as a learner with this command and settings:",
                akkadctl(after) + memberAdd(added),
                joinFlags(after) + " --name=" + Shell.quote(name) + " --initial-advertise-peer-urls=" + Shell.quote(url)
                        + directoryFlags(settings));
    }

    private static String directoryFlags(ServerSettings settings) {
        if (!DataDir.isFounded(settings.dataDir()) || !DataDir.hasLog(settings.dataDir())) {
            return "";
        }
        Path walDir = settings.walDir();
        return " --data-dir=" + emptyInside(settings.dataDir())
                + (walDir == null ? "" : " --wal-dir=" + emptyInside(walDir));
    }

    /** Not beside it: that may be another volume, or not writable. */
    private static String emptyInside(Path directory) {
        return Shell.quote(unused(directory.resolve("new").toString(), path -> Files.exists(Path.of(path))));
    }

    private static String unused(String wanted, Predicate<String> isTaken) {
        String candidate = wanted;
        for (int number = 2; isTaken.test(candidate); number++) {
            candidate = wanted + "-" + number;
        }
        return candidate;
    }

    private static String unusedUrl(Roster roster, ServerSettings settings) {
        List<EtcdUrl> named = settings.peer().isAddressNamed() ? settings.peer().advertiseUrls() : List.of();
        return Stream.concat(named.stream(), settings.peer().listenUrls().stream())
                .map(url -> url.isWildcard() ? new EtcdUrl(url.scheme(), hostName(), url.port()) : url)
                .map(EtcdUrl::text)
                .filter(url -> roster.members().stream()
                        .noneMatch(member -> member.peerUrls().contains(url)))
                .findFirst()
                .orElse("NEW_PEER_URL");
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "THIS_HOST";
        }
    }

    /** Learners refuse membership changes. */
    private static String akkadctl(List<MemberRecord> members) {
        List<String> endpoints = members.stream()
                .filter(member -> !member.learner())
                .flatMap(member -> member.clientUrls().stream())
                .toList();
        return "akkadctl --endpoints=" + Shell.quote(String.join(",", endpoints)) + " ";
    }

    private static String memberAdd(MemberRecord member) {
        return "member add " + Shell.quote(member.name()) + " --peer-urls="
                + Shell.quote(String.join(",", member.peerUrls())) + (member.learner() ? " --learner" : "");
    }

    private static String joinFlags(List<MemberRecord> members) {
        StringJoiner cluster = new StringJoiner(",");
        members.forEach(member -> member.peerUrls().forEach(url -> cluster.add(member.name() + "=" + url)));
        return "--initial-cluster-state=existing --initial-cluster=" + Shell.quote(cluster.toString());
    }
}
