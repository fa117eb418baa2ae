package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.member.AutopilotSettings;
import dev.akkad.member.MemberIds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the flags by which a member looks after its cluster. */
final class AutopilotFlags {
    private AutopilotFlags() {}

    static AutopilotSettings read(FlagValues values, PeerSettings peer) {
        Duration retention = values.duration("nospace-compaction-retention");
        long priority = values.number("leader-priority");
        Checks.require(!retention.isNegative(), "--nospace-compaction-retention must not be negative");
        Checks.require(
                retention.isZero() || values.bool("autopilot"), "--nospace-compaction-retention needs --autopilot");
        Checks.require(priority == (int) priority, "--leader-priority=%d (expected: a 32-bit number)", priority);
        Map<String, List<String>> founders = new TreeMap<>();
        peer.initialCluster().peerUrlsByName().forEach((name, urls) -> founders.put(name, EtcdUrl.texts(urls)));
        return new AutopilotSettings(
                values.bool("autopilot"), MemberIds.founder(List.of(), peer.token()), founders, retention, (int)
                        priority);
    }
}
