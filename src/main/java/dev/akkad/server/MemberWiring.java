package dev.akkad.server;

import dev.akkad.api.call.ApiSettings;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.metrics.ServerVersion;
import dev.akkad.base.net.http.OriginRule;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.member.runtime.settings.Announcing;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.server.config.ClientSettings;
import dev.akkad.server.config.ClusterIds;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.Timing;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the settings of a member's parts from the server's. */
public final class MemberWiring {
    /** Election timeouts are randomized in steps of a fifth of the heartbeat interval. */
    private static final int TICKS_PER_HEARTBEAT = 5;

    private MemberWiring() {}

    /** The identity that the bootstrap flags give a founding member. */
    public static Identity founder(ServerSettings settings) {
        ClusterIds ids = settings.peer().ids();
        Long memberId = ids.memberIdByName().get(settings.name());
        if (memberId == null) {
            throw StartupException.refused(
                    "couldn't find local name \"" + settings.name() + "\" in the initial cluster");
        }
        return new Identity(ids.clusterId(), memberId, settings.name());
    }

    public static DataDir.Settings directory(ServerSettings settings) {
        DataDir.Settings standard = DataDir.Settings.standard().keepingLog(settings.keepLog());
        return settings.unsafeNoFsync() ? standard.withoutSync() : standard;
    }

    static RemoteSettings remote(ServerSettings settings, Certificates certificates) {
        return RemoteSettings.ofUrls(
                        settings.peer().advertiseUrls().get(0).text(),
                        EtcdUrl.texts(settings.peer().listenUrls()).toArray(String[]::new))
                .withTls(certificates.peer(), settings.peer().addressCheck());
    }

    public static Metrics metrics(ServerSettings settings) {
        Metrics metrics = new Metrics(
                ServerVersion.DEFAULT,
                new Metrics.Options(
                        settings.client().extensiveMetrics(), settings.timing().slowRequest()));
        settings.gates()
                .forEach((gate, isOn) ->
                        metrics.feature(gate.text(), gate.stage().name(), isOn));
        metrics.autoCompaction(settings.autoCompaction().retention() > 0);
        return metrics;
    }

    public static ApiSettings api(ServerSettings settings, @Nullable TlsContext tls) {
        ClientSettings client = settings.client();
        ApiSettings.Limits limits = new ApiSettings.Limits(
                        settings.limits().requestBytesMax(),
                        client.maxConcurrentStreams(),
                        ApiSettings.Limits.DEFAULT.resetsMax(),
                        client.keepalive().minTime())
                .withPings(client.keepalive().interval(), client.keepalive().timeout());
        return new ApiSettings(
                Listeners.forClients(client, tls),
                Listeners.forMetrics(client, tls),
                ApiSettings.eventLoopsFor(Runtime.getRuntime().availableProcessors()),
                Duration.ofMillis(settings.timing().electionMillis()),
                ServerVersion.DEFAULT,
                limits,
                new ApiSettings.Http(client.jsonGateway(), origins(client), Set.copyOf(client.hostWhitelist())));
    }

    private static OriginRule origins(ClientSettings client) {
        Stream<String> advertised = client.advertiseUrls().stream().map(EtcdUrl::host);
        return new OriginRule(
                client.corsOrigins(),
                Stream.concat(advertised, client.hostWhitelist().stream()).toList(),
                TlsContext::isOwnName);
    }

    public static MemberSettings settings(ServerSettings settings, Identity identity) {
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

    private static List<MemberRecord> founding(ServerSettings settings) {
        List<MemberRecord> members = new ArrayList<>();
        ClusterIds ids = settings.peer().ids();
        settings.peer().initialCluster().peerUrlsByName().forEach((name, urls) -> {
            Long id = ids.memberIdByName().get(name);
            if (id != null) {
                members.add(new MemberRecord(id, name, EtcdUrl.texts(urls), List.of(), false));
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
                timing.tickAdvance(),
                timing.fastFailover(),
                timing.mayRunAhead(),
                timing.commitsAtFollowers() ? Announcing.WHERE_IT_GAINS : Announcing.NEVER,
                timing.peerSilence());
    }
}
