package dev.akkad.server;

import dev.akkad.machine.MemberRecord;
import dev.akkad.member.remote.ClusterInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How a member that has lost its data comes back: as a new one, by commands that its log has ready to be pasted. */
final class Replacement {
    private static final Logger LOG = LoggerFactory.getLogger(Replacement.class);

    private Replacement() {}

    /** Writes the commands to the log; nothing when the members know of no such member. */
    static void advise(ClusterInfo.Answer roster, long lost, String name) {
        lines(roster, lost, name).forEach(LOG::warn);
    }

    /** @param name by which it is started, for one that the others know no name of */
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
                "this member has lost its data; it comes back as a new one, with these commands and settings:",
                akkadctl + "member remove " + Long.toHexString(lost),
                akkadctl + adding.get(0),
                "--initial-cluster-state=existing --initial-cluster=" + cluster);
    }
}
