package dev.akkad.sim.engine;

import dev.akkad.embed.AkkadException;
import dev.akkad.embed.internal.Engine;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The members of one embedded cluster, and the faults that a test can give them. */
final class EmbeddedCluster implements Engine.Cluster {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedCluster.class);

    private final EngineThreads threads;
    private final ClusterLog log;
    private final EventLoopGroup relay;
    private final LocalNetwork network = new LocalNetwork();
    private final LostAnswers lostAnswers = new LostAnswers();
    private final List<StablePort> ports = new ArrayList<>();
    private final List<EmbeddedMember> members = new ArrayList<>();
    private final List<URI> endpoints = new ArrayList<>();
    private final Set<ClientLink> links = ConcurrentHashMap.newKeySet();
    private final Readiness readiness;
    private @Nullable TemporaryCertificate certificate;
    private volatile boolean isClosed;

    private EmbeddedCluster(EngineThreads threads) {
        this.threads = threads;
        this.log = ClusterLog.open(threads.cluster());
        this.relay = new MultiThreadIoEventLoopGroup(1, threads.factory("ports"), NioIoHandler.newFactory());
        this.readiness = new Readiness(members, network, log, () -> isClosed);
    }

    /** Call on one of {@code threads}. */
    static EmbeddedCluster start(Engine.Plan plan, EngineThreads threads) {
        EmbeddedCluster cluster = new EmbeddedCluster(threads);
        boolean isStarted = false;
        try {
            cluster.found(plan);
            isStarted = true;
            return cluster;
        } catch (StartupException e) {
            throw new AkkadException(e.text().lines().findFirst().orElse(""), e);
        } catch (IOException e) {
            throw new AkkadException("cannot make a certificate: " + e, e);
        } finally {
            if (!isStarted) {
                cluster.close();
            }
        }
    }

    private void found(Engine.Plan plan) throws IOException {
        certificate = plan.hasTls() ? TemporaryCertificate.make() : null;
        for (int place = 0; place < plan.members().size(); place++) {
            MemberFlags flags = new MemberFlags(plan, place, certificate == null ? null : certificate.files());
            StablePort port =
                    new StablePort(relay.next(), plan.members().get(place).port());
            ports.add(port);
            endpoints.add(flags.endpoint(port.port()));
            ServerSettings settings = flags.settings(port.port());
            EngineThreads own = threads.ofMember(MemberFlags.label(place));
            log.configure(own, MemberLog.of(settings));
            settings.warnings().forEach(LOG::warn);
            flags.warnings().forEach(LOG::warn);
            members.add(new EmbeddedMember(own, settings, plan.dataDirectory() == null, port, network, lostAnswers));
        }
        members.forEach(EmbeddedMember::start);
        members.forEach(readiness::awaitStarted);
    }

    @Override
    public String name(int member) {
        return members.get(member).name();
    }

    @Override
    public List<URI> clientEndpoints() {
        return List.copyOf(endpoints);
    }

    @Override
    public Engine.@Nullable Authority authority() {
        return certificate == null
                ? null
                : new Engine.Authority(
                        certificate.certificate(), certificate.files().certificate());
    }

    @Override
    public int leader() {
        requireOpen();
        return members.indexOf(threads.call(readiness::awaitLeader));
    }

    @Override
    public void reset() {
        run("resetting", () -> {
            links.forEach(ClientLink::dropHeld);
            healHere();
            Administrator administrator = new Administrator(readiness, log);
            administrator.removeEverything();
            administrator.restoreMembers(
                    members.stream().collect(Collectors.toMap(EmbeddedMember::id, EmbeddedMember::peerUrls)));
        });
    }

    @Override
    public void expireLease(long leaseId) {
        run("expiring lease " + Long.toHexString(leaseId), () -> new Administrator(readiness, log).revoke(leaseId));
    }

    @Override
    public void isolate(Set<Integer> together) {
        run(
                "isolating " + together.stream().sorted().map(this::name).toList(),
                () -> network.isolate(
                        together.stream().map(place -> members.get(place).id()).collect(Collectors.toSet())));
    }

    @Override
    public void loseAnswers(int count) {
        requireOpen();
        lostAnswers.set(count);
    }

    @Override
    public synchronized Engine.Link newLink() {
        requireOpen();
        ClientLink link = threads.call(() -> new ClientLink(relay.next(), endpoints, links::remove));
        links.add(link);
        return link;
    }

    @Override
    public void heal() {
        run("healing", this::healHere);
    }

    private void healHere() {
        lostAnswers.set(0);
        links.forEach(link -> link.setCut(false));
        network.heal();
        for (EmbeddedMember member : members) {
            Incarnation running = member.running();
            if (running != null) {
                running.resume();
            } else if (!member.isRemoved()) {
                member.start();
            }
        }
        members.forEach(readiness::awaitStarted);
        readiness.requirePossibleMajority();
        readiness.awaitCaughtUp();
    }

    @Override
    public void kill(int member) {
        requireOpen();
        members.get(member).kill();
    }

    @Override
    public void restart(int place) {
        EmbeddedMember member = members.get(place);
        run("restarting " + member.name(), () -> {
            member.kill();
            member.start();
            readiness.awaitStarted(member);
        });
    }

    @Override
    public void pause(int member, Duration duration) {
        requireOpen();
        members.get(member).pause(duration);
    }

    private void run(String what, Runnable work) {
        requireOpen();
        threads.run(() -> {
            LOG.info(what);
            work.run();
        });
    }

    private void requireOpen() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
    }

    @Override
    public List<String> log() {
        return log.lines();
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            log.close();
            threads.run(this::closeHere);
        }
    }

    private void closeHere() {
        try {
            EngineThreads.join(CompletableFuture.allOf(
                    members.stream().map(EmbeddedMember::close).toArray(CompletableFuture<?>[]::new)));
        } finally {
            links.forEach(ClientLink::close);
            ports.forEach(StablePort::close);
            relay.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
            deleteCertificate();
        }
    }

    private void deleteCertificate() {
        try {
            if (certificate != null) {
                certificate.delete();
            }
        } catch (IOException e) {
            ClusterLog.warnHost("cannot delete akkad's temporary certificate: " + e);
        }
    }
}
