package dev.akkad.server;

import dev.akkad.server.config.EtcdUrl;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.StartupException;
import dev.akkad.tls.ClientTls;
import dev.akkad.tls.SelfSigned;
import dev.akkad.tls.TlsException;
import dev.akkad.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.SocketFactory;

/** Takes a new cluster through what members do, for the class-data archive: requests, TLS, idling and a restart. */
final class TrainingRun {
    private static final long WAIT_SECONDS_MAX = 60;
    private static final String HOST = "127.0.0.1";
    /** The first Java whose archive holds profiles (JEP 515); an older one would learn nothing from a load. */
    private static final int JAVA_WITH_PROFILES = 25;

    private final Server server;
    private final Consumer<RunningMember> started;

    /** @param started is given each member that this run starts, and has to stop it */
    TrainingRun(Server server, Consumer<RunningMember> started) {
        this.server = server;
        this.started = started;
    }

    /**
     * @param members those of {@code all}, just started
     * @param directory takes the data of further members
     * @throws StartupException when a step fails
     */
    void run(List<ServerSettings> all, List<RunningMember> members, Path directory) throws InterruptedException {
        try {
            TlsFiles files = SelfSigned.files(directory, List.of(HOST), Instant.now(), 1, new SecureRandom());
            // Started at once, so that both clusters wait for their first election together.
            List<ServerSettings> pair =
                    pairWithTls(files, directory, url(all.get(all.size() - 1)).port() + LocalOptions.PORTS_APART);
            List<RunningMember> secure = start(pair);
            awaitReady(members);
            Training.everyKind(SocketFactory.getDefault(), url(all.get(0)));
            awaitReady(secure);
            Training.everyKind(
                    ClientTls.context(files.certificate(), files.certificate(), files.key(), false)
                            .getSocketFactory(),
                    url(pair.get(0)));
            if (Runtime.version().feature() >= JAVA_WITH_PROFILES) {
                Training.load(all.stream().map(TrainingRun::url).toList());
            }
            members.get(0).stop();
            await(members.get(0).termination());
            awaitReady(start(all.subList(0, 1)));
        } catch (ExecutionException | TimeoutException | IOException | TlsException e) {
            throw StartupException.refused("training run: " + e);
        }
    }

    /** Two members with mutual TLS on both ports. They idle beside the load, with heartbeats enough for a profile. */
    private static List<ServerSettings> pairWithTls(TlsFiles files, Path directory, int lowestPort) {
        int first = Ports.freeRun(4, lowestPort);
        List<Integer> ports = List.of(first, first + 2);
        List<ServerSettings> pair = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            int port = ports.get(i);
            List<String> flags = new ArrayList<>(List.of(
                    "--name=tls" + i,
                    "--data-dir=" + directory.resolve("tls" + i),
                    "--listen-client-urls=" + https(port),
                    "--advertise-client-urls=" + https(port),
                    "--listen-peer-urls=" + https(port + 1),
                    "--initial-advertise-peer-urls=" + https(port + 1),
                    "--initial-cluster=tls0=" + https(ports.get(0) + 1) + ",tls1=" + https(ports.get(1) + 1),
                    "--heartbeat-interval=20"));
            for (String side : List.of("--", "--peer-")) {
                flags.add(side + "cert-file=" + files.certificate());
                flags.add(side + "key-file=" + files.key());
                flags.add(side + "trusted-ca-file=" + files.certificate());
                flags.add(side + "client-cert-auth");
            }
            pair.add(ServerSettings.of(flags, Map.of()));
        }
        return pair;
    }

    private List<RunningMember> start(List<ServerSettings> all) {
        List<RunningMember> members = server.start(all);
        members.forEach(started);
        return members;
    }

    private static void awaitReady(List<RunningMember> members)
            throws InterruptedException, ExecutionException, TimeoutException {
        for (RunningMember member : members) {
            await(member.ready());
        }
    }

    private static void await(CompletionStage<?> step)
            throws InterruptedException, ExecutionException, TimeoutException {
        step.toCompletableFuture().get(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
    }

    private static String https(int port) {
        return "https://" + HOST + ":" + port;
    }

    private static EtcdUrl url(ServerSettings settings) {
        return settings.client().listenUrls().get(0);
    }
}
