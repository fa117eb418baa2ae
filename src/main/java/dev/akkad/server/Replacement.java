package dev.akkad.server;

import dev.akkad.machine.MemberRecord;
import dev.akkad.member.remote.ClusterInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the commands, ready to paste, that replace a member that has lost its data. */
final class Replacement {
    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);

    private Replacement() {}

    /** Logs nothing if the cluster has no such member. */
    static void advise(ClusterInfo.Answer roster, long lost, String name) {
        lines(roster, lost, name).forEach(LOG::warn);
    }

    /** @param name this member's {@code --name}; the cluster may not know it */
    static List<String> lines(ClusterInfo.Answer roster, long lost, String name) {
        StringJoiner endpoints = new StringJoiner(",");
        StringJoiner cluster = new StringJoiner(",");
        List<String> adding = new ArrayList<>();
        for (MemberRecord member : roster.members()) {
            boolean isLost = member.id() == lost;
            String known = isLost ? name : member.name();
            member.peerUrls().forEach(url -> cluster.add(known + "=" + url));
            if (isLost) {
                adding.add("member add " + name + " --peer-urls=" + String.join(",", member.peerUrls())
                        + (member.learner() ? " --learner" : ""));
            } else {
                member.clientUrls().forEach(endpoints::add);
            }
        }
        if (adding.isEmpty()) {
            return List.of();
        }
        String akkadctl = "akkadctl --endpoints=" + endpoints + " ";
        return List.of(
                "this member has lost its data; add it again as a new member with these commands and settings:",
                akkadctl + "member remove " + Long.toHexString(lost),
                akkadctl + adding.get(0),
                "--initial-cluster-state=existing --initial-cluster=" + cluster);
    }
}
