package dev.akkad.server;

import dev.akkad.member.MemberInfo;
import dev.akkad.member.MemberSettings;
import dev.akkad.server.config.ClusterIds;
import dev.akkad.server.config.EtcdUrl;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.Timing;
import dev.akkad.store.Identity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds the member's settings from the server's, once its identity is known. */
final class MemberWiring {
    /** Election timeouts are randomized in steps of a fifth of the heartbeat interval. */
    private static final int TICKS_PER_HEARTBEAT = 5;

    private MemberWiring() {}

    static MemberSettings settings(ServerSettings settings, Identity identity) {
        return new MemberSettings(
                settings.name(),
                settings.dataDir(),
                identity.clusterId(),
                identity.memberId(),
                isFounder(settings, identity) ? founding(settings) : List.of(),
                EtcdUrl.texts(settings.client().advertiseUrls()),
                timing(settings.timing()),
                settings.limits(),
                settings.autoCompaction(),
                settings.upkeep(),
                settings.auth(),
                settings.reconfiguration());
    }

    /** Whether the bootstrap flags describe this directory's cluster and member. False for a member added later. */
    private static boolean isFounder(ServerSettings settings, Identity identity) {
        ClusterIds ids = settings.peer().ids();
        return ids.clusterId() == identity.clusterId() && ids.memberIdByName().containsValue(identity.memberId());
    }

    private static List<MemberInfo> founding(ServerSettings settings) {
        List<MemberInfo> members = new ArrayList<>();
        ClusterIds ids = settings.peer().ids();
        settings.peer().initialCluster().peerUrlsByName().forEach((name, urls) -> {
            Long id = ids.memberIdByName().get(name);
            if (id != null) {
                members.add(new MemberInfo(id, name, EtcdUrl.texts(urls), List.of(), false));
            }
        });
        return members;
    }

    private static MemberSettings.Timing timing(Timing timing) {
        int ticksPerHeartbeat = Math.min(TICKS_PER_HEARTBEAT, timing.heartbeatMillis());
        Duration tick = Duration.ofNanos(timing.heartbeatMillis() * 1_000_000L / ticksPerHeartbeat);
        int electionTicks = (int) (Duration.ofMillis(timing.electionMillis()).toNanos() / tick.toNanos());
        return new MemberSettings.Timing(
                tick,
                ticksPerHeartbeat,
                electionTicks,
                timing.watchProgressNotify(),
                timing.slowApply(),
                timing.preVote(),
                timing.tickAdvance());
    }
}
