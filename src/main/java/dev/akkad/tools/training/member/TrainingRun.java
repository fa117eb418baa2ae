package dev.akkad.tools.training.member;

import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.SelfSigned;
import dev.akkad.base.tls.TlsException;
import dev.akkad.base.tls.TlsFiles;
import dev.akkad.server.LocalOptions;
import dev.akkad.server.Ports;
import dev.akkad.server.RunningMember;
import dev.akkad.server.Server;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.StartupException;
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
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** Takes a new cluster through what members do, for the class-data archive: requests, TLS, gossip and a restart. */
public final class TrainingRun {
    private static final long WAIT_SECONDS_MAX = 60;
    private static final String HOST = "127.0.0.1";
    private static final long POLL_NANOS = 50_000_000;

    private final Server server;
    private final Consumer<RunningMember> started;

    private TrainingRun(Server server, Consumer<RunningMember> started) {
        this.server = server;
        this.started = started;
    }

    /**
     * The server's {@code Trainer}.
     *
     * @throws StartupException when a step fails
     */
    public static void train(
            Server server,
            Consumer<RunningMember> started,
            List<ServerSettings> all,
            List<RunningMember> members,
            Path directory)
            throws InterruptedException {
        new TrainingRun(server, started).run(all, members, directory);
    }

    private void run(List<ServerSettings> all, List<RunningMember> members, Path directory)
            throws InterruptedException {
        try {
            SecureRandom random = new SecureRandom();
            TlsFiles rsa = SelfSigned.rsaFiles(directory.resolve("rsa"), List.of(HOST), Instant.now(), random);
            TlsFiles ec = SelfSigned.files(directory.resolve("ec"), List.of(HOST), Instant.now(), 1, random);
            // Started at once, so that both clusters wait for their first election together.
            List<ServerSettings> pair =
                    pairWithTls(rsa, ec, directory, url(all.get(all.size() - 1)).port() + LocalOptions.PORTS_APART);
            List<RunningMember> secure = start(pair);
            awaitReady(members);
            TrainingLoad.everyKind(null, url(all.get(0)));
            awaitReady(secure);
            TrainingLoad.everyKind(tls(rsa), url(pair.get(0)));
            TrainingLoad.everyKind(tls(ec), url(pair.get(1)));
            TrainingLoad.frequentKinds(null, url(all.get(0)));
            TrainingLoad.frequentKinds(tls(ec), url(pair.get(1)));
            awaitAkkaCluster(members);
            awaitAkkaCluster(secure);
            members.get(0).stop();
            await(members.get(0).termination());
            awaitReady(start(all.subList(0, 1)));
        } catch (ExecutionException | TimeoutException | IOException | TlsException e) {
            throw StartupException.refused("training run: " + e);
        }
    }

    /**
     * Two members with mutual TLS and RSA, as kubeadm sets them up. But the JDK serves our client if it presents a
     * certificate, so the second member asks for none. BoringSSL then serves its client port, and checks certificates
     * between the peers.
     */
    private static List<ServerSettings> pairWithTls(TlsFiles rsa, TlsFiles ec, Path directory, int lowestPort) {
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
                    "--initial-cluster=tls0=" + https(ports.get(0) + 1) + ",tls1=" + https(ports.get(1) + 1)));
            flags.addAll(mutualTls("--peer-", rsa));
            flags.addAll(
                    i == 0
                            ? mutualTls("--", rsa)
                            : List.of("--cert-file=" + ec.certificate(), "--key-file=" + ec.key()));
            pair.add(ServerSettings.of(flags, Map.of()));
        }
        return pair;
    }

    private static List<String> mutualTls(String side, TlsFiles files) {
        return List.of(
                side + "cert-file=" + files.certificate(),
                side + "key-file=" + files.key(),
                side + "trusted-ca-file=" + files.authority(),
                side + "client-cert-auth");
    }

    private static SSLContext tls(TlsFiles files) throws TlsException {
        return ClientTls.context(files.certificate(), files.certificate(), files.key(), false);
    }

    /** Asks every member in each round, because asking starts its node. */
    private static void awaitAkkaCluster(List<RunningMember> members) throws TimeoutException {
        long start = System.nanoTime();
        while (members.stream().mapToLong(TrainingRun::nodesUp).min().orElseThrow() < members.size()) {
            if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX)) {
                throw new TimeoutException("the Akka Cluster did not form");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static long nodesUp(RunningMember member) {
        return member.cluster().stream()
                .filter(node -> node.status().equals("Up"))
                .count();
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
