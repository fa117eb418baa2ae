package dev.akkad.server;

import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.Version;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.DataDir;
import dev.akkad.store.EtcdDirectory;
import dev.akkad.store.ReadProgress;
import dev.akkad.store.RestoreArea;
import dev.akkad.store.directory.RebuildFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Starts members in this process and logs when they are ready. */
public final class Server {
    /** The line that scripts around etcd wait for. */
    static final String READY = "ready to serve client requests";

    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private final MemberFactory factory;

    public Server(MemberFactory factory) {
        this.factory = factory;
    }

    /**
     * Starts one member for each settings object, after checking the directories and ports of all of them.
     *
     * @throws StartupException when one of them cannot start; those already started are asked to stop
     */
    public List<RunningMember> start(List<ServerSettings> all) {
        for (ServerSettings settings : all) {
            if (!hasAutopilot(settings) && isFresh(settings)) {
                settings.peer().verifyBootstrap(settings.name());
            }
        }
        Ports.requireFree(all);
        all.forEach(Server::unmarkIfChosen);
        List<RunningMember> members = new ArrayList<>();
        try {
            all.forEach(settings -> members.add(startWithPilot(settings)));
        } catch (RuntimeException e) {
            members.forEach(RunningMember::stop);
            throw e;
        }
        return members;
    }

    /** Without autopilot, only a lone founder can need a pilot. */
    private RunningMember startWithPilot(ServerSettings settings) {
        try {
            if (hasAutopilot(settings)
                    || new RebuildFiles(settings.dataDir()).supersession().isPresent()) {
                return PilotedMember.start(settings, this::start);
            }
        } catch (IOException e) {
            throw StartupException.directory(e);
        }
        RunningMember member = start(settings);
        return member.mayBeLoneFounder() ? PilotedMember.around(member, settings, this::start) : member;
    }

    private static boolean hasAutopilot(ServerSettings settings) {
        return settings.reconfiguration().autopilot().enabled();
    }

    /** An operator who starts marked data without autopilot has chosen them. */
    private static void unmarkIfChosen(ServerSettings settings) {
        RebuildFiles files = new RebuildFiles(settings.dataDir());
        if (files.isMarked() && !hasAutopilot(settings)) {
            LOG.warn("starting from data that autopilot has found damaged");
            try {
                files.unmark();
            } catch (IOException e) {
                throw StartupException.directory(e);
            }
        }
    }

    private static boolean isFresh(ServerSettings settings) {
        try {
            return !holdsMember(settings);
        } catch (IOException e) {
            throw StartupException.directory(e);
        }
    }

    /** Whether the directory belongs to a member. A directory restored by etcdutl is converted first. */
    static boolean holdsMember(ServerSettings settings) throws IOException {
        Path directory = settings.dataDir();
        new EtcdDirectory(directory, settings.walDir())
                .takeOver((database, into, identity, members) -> new Restore(database, true, RestoreArea.Options.NONE)
                        .into(into, new RestoredMember(identity, members), ReadProgress.NONE));
        DataDir.inspect(directory);
        return DataDir.isFounded(directory);
    }

    /** Logs nothing until the member has started, so that a refused start prints a single line. */
    private RunningMember start(ServerSettings settings) {
        RunningMember member = factory.start(settings);
        settings.warnings().forEach(LOG::warn);
        warnOfOtherFiles(settings.dataDir());
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("etcd-version", Version.ETCD);
        shown.put("akkad-version", Version.AKKAD);
        shown.put("name", settings.name());
        shown.put("data-dir", settings.dataDir().toString());
        shown.put("listen-peer-urls", settings.peer().listenUrls());
        shown.put("listen-client-urls", settings.client().listenUrls());
        shown.put("advertise-client-urls", settings.client().advertiseUrls());
        shown.put("initial-advertise-peer-urls", settings.peer().advertiseUrls());
        shown.put("initial-cluster", settings.peer().initialCluster().text());
        shown.put("heartbeat-interval", Duration.ofMillis(settings.timing().heartbeatMillis()));
        shown.put("election-timeout", Duration.ofMillis(settings.timing().electionMillis()));
        shown.put(
                "quota-backend-bytes",
                settings.limits().quotaBytes() == 0 ? -1 : settings.limits().quotaBytes());
        shown.put("v2-deprecation", "write-only"); // whatever the flag says, as in etcd
        settings.flags().forEach(shown::putIfAbsent);
        LoggingEventBuilder line = LOG.atInfo();
        for (Map.Entry<String, Object> setting : shown.entrySet()) {
            line = line.addKeyValue(setting.getKey(), setting.getValue());
        }
        line.log("starting an etcd server");
        var unusedReady = member.ready().thenRun(() -> announce(settings, member));
        return member;
    }

    private static void warnOfOtherFiles(Path directory) {
        Set<String> own =
                Set.of("member", RebuildFiles.NOTE, RebuildFiles.EPOCH, RebuildFiles.ASIDE, RebuildFiles.DISMISSED);
        String[] others = directory.toFile().list((parent, name) -> !own.contains(name));
        for (String name : others == null ? new String[0] : others) {
            LOG.atWarn()
                    .addKeyValue("filename", name)
                    .addKeyValue("data-dir", directory.toString())
                    .log("found invalid file under data directory");
        }
    }

    private static void announce(ServerSettings settings, RunningMember member) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Long.toHexString(member.memberId()))
                .log(READY);
        boolean split = !settings.client().httpUrls().isEmpty();
        settings.client().listenUrls().forEach(url -> announce(split ? "grpc" : "grpc+http", url));
        settings.client().httpUrls().forEach(url -> announce("http", url));
    }

    private static void announce(String traffic, EtcdUrl url) {
        LOG.atInfo()
                .addKeyValue("traffic", traffic)
                .addKeyValue("address", url.address())
                .log(
                        url.isTls()
                                ? "serving client traffic securely"
                                : "serving client traffic insecurely; this is strongly discouraged!");
    }
}
