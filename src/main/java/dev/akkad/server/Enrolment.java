package dev.akkad.server;

import dev.akkad.member.AutopilotSettings;
import dev.akkad.member.join.JoinRequest;
import dev.akkad.member.join.Joiner;
import dev.akkad.member.meter.AutopilotLog;
import dev.akkad.member.port.Inquiry;
import dev.akkad.member.port.PeerPort;
import dev.akkad.member.system.Secrets;
import dev.akkad.server.config.EtcdUrl;
import dev.akkad.server.config.PeerSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.StartupException;
import dev.akkad.store.DataDir;
import dev.akkad.store.Identity;
import dev.akkad.store.RebuildFiles;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a {@link Joiner} on the peer port, and prepares the data directory for what it decides. */
final class Enrolment {
    private static final String RULE = "join";

    private final ServerSettings settings;
    private final RebuildFiles files;
    private final AutopilotLog log;
    private final CompletableFuture<Void> stopped;

    Enrolment(ServerSettings settings, RebuildFiles files, AutopilotLog log, CompletableFuture<Void> stopped) {
        this.settings = settings;
        this.files = files;
        this.log = log;
        this.stopped = stopped;
    }

    /** Blocks until it has decided to found or to join; empty if the member was stopped first. */
    Optional<Joiner.Decision> run() throws IOException {
        Joiner joiner = new Joiner(
                firstRequest(), settings.reconfiguration().autopilot().founders());
        if (joiner.peers().isEmpty() && joiner.request().nonce() == 0) {
            throw StartupException.refused("cannot join: --initial-cluster names no other member");
        }
        if (settings.reconfiguration().alone() && !joiner.peers().isEmpty()) {
            throw StartupException.refused("--force-new-cluster is for the member that still has its data");
        }
        if (files.isMarked() && Files.exists(files.aside())) {
            throw new DamagedException("this member is damaged, and autopilot does not rebuild it again while "
                    + files.aside() + " exists: check the disk");
        }
        if (!files.isMarked()) {
            open().close(); // an unusable directory must fail the start before the cluster is changed for it
        }
        try (PeerPort port = Inquiry.open(MemberWiring.remote(settings, Certificates.open(settings.security())))) {
            port.answerJoins(joiner);
            port.accept();
            while (!stopped.isDone()) {
                Joiner.Decision decision = files.isMarked() && files.missingBytes() > 0
                        ? new Joiner.Wait("no room for a second copy of the data in " + settings.dataDir())
                        : joiner.decide(port.askToJoin(joiner.request(), joiner.peers()));
                if (carryOut(decision)) {
                    return Optional.of(decision);
                }
            }
        }
        return Optional.empty();
    }

    private JoinRequest firstRequest() throws IOException {
        PeerSettings peer = settings.peer();
        AutopilotSettings autopilot = settings.reconfiguration().autopilot();
        boolean isFounder = autopilot.founders().containsKey(settings.name());
        if (isFounder || !peer.isAddressNamed()) {
            peer.verifyBootstrap(settings.name());
        }
        OptionalLong lostId = files.lostId();
        boolean mayFound = isFounder && !peer.existing() && lostId.isEmpty();
        return new JoinRequest(
                settings.name(),
                EtcdUrl.texts(peer.advertiseUrls()),
                autopilot.token(),
                peer.ids().clusterId(),
                mayFound ? Secrets.random().nextLong() | 1 : 0,
                lostId.orElse(0));
    }

    /** @return whether the member can start */
    private boolean carryOut(Joiner.Decision decision) throws IOException {
        if (decision instanceof Joiner.Wait wait) {
            log.waiting(System.currentTimeMillis(), RULE, wait.reason());
            new CompletableFuture<>()
                    .completeOnTimeout(null, Joiner.ROUND.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            return false;
        } else if (decision instanceof Joiner.Remember note) {
            files.noteLost(note.lostId());
            step(
                    note.lostId() == 0
                            ? "the cluster has run, so this member joins it"
                            : "asking to replace member " + Long.toHexString(note.lostId()));
            return false;
        }
        if (files.isMarked()) {
            files.setAside();
            step("kept the damaged files as " + files.aside());
        }
        try (DataDir directory = open()) {
            directory.forget();
            if (decision instanceof Joiner.Join join) {
                directory.found(new Identity(join.clusterId(), join.memberId(), settings.name()));
                step("joining as member " + Long.toHexString(join.memberId()));
            } else {
                step("founding a cluster: no founder has run before");
            }
        }
        return true;
    }

    private DataDir open() throws IOException {
        return DataDir.open(settings.dataDir(), settings.walDir(), MemberWiring.directory(settings));
    }

    private void step(String text) {
        log.step(System.currentTimeMillis(), RULE, text);
    }
}
