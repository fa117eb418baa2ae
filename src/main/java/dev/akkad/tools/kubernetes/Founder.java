package dev.akkad.tools.kubernetes;

import dev.akkad.base.input.Typed;
import dev.akkad.member.membership.recovery.Evidence;
import dev.akkad.member.membership.recovery.RecoveryRules;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.session.Session;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Carries out a {@link Bootstrap}: makes the data of a cluster of one, with the programs that operators use. */
final class Founder {
    /** No client must reach the member yet. */
    private static final String PRIVATE_URL = "http://127.0.0.1:2379";

    /** Nobody calls it, but a member that is to check its clients' certificates does not start without TLS. */
    private static final String PRIVATE_TLS_URL = "https://127.0.0.1:2378";

    private static final String HEALTH = PRIVATE_URL + "/health?exclude=NOSPACE&exclude=CORRUPT";
    private static final String JAVA_OPTIONS = "AKKAD_JAVA_OPTS";
    private static final Duration START_MAX = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Values flags;
    private final Client client;
    private final PodLog log;
    private final List<String> memberFlags;
    private final ServerSettings member;

    private final BackupAccess backup;

    @FunctionalInterface
    private interface Work {
        void doWith(Members alone) throws RpcException, InterruptedException;
    }

    Founder(Session session, BackupAccess backup, PodLog log) throws Failure {
        this.backup = backup;
        this.flags = session.flags();
        this.client = session.newClient(session.client().at(List.of(Address.parse(PRIVATE_URL))));
        this.log = log;
        this.memberFlags = session.words();
        try {
            this.member = ServerSettings.of(memberFlags, Typed.environment());
        } catch (StartupException e) {
            throw Failure.arguments(e.text());
        }
    }

    String peerUrl() {
        return member.peer().advertiseUrls().get(0).text();
    }

    Volume volume() {
        return new Volume(member.dataDir());
    }

    /** @throws IOException with the reason if it must not be done, or has failed */
    void carryOut(Bootstrap bootstrap, ClusterState state) throws IOException, InterruptedException {
        Path directory = bootstrap.source() == Bootstrap.Source.SURVIVOR ? member.dataDir() : volume().newNext();
        switch (bootstrap.source()) {
            case EMPTY -> found(bootstrap, directory);
            case BACKUP -> restore(bootstrap, state, directory);
            case SURVIVOR -> force(bootstrap);
        }
        new Volume(directory).setIncarnation(bootstrap.incarnation());
    }

    private void force(Bootstrap bootstrap) throws IOException, InterruptedException {
        volume().bringBack(bootstrap.directory(), bootstrap.incarnation());
        DataDirectory data = volume().read(volume().inPlace().orElseThrow());
        runMember(List.of("--force-new-cluster"), alone -> {
            if (data.isFromElsewhereThan(Peers.hostOf(peerUrl()))) {
                alone.moveTo(peerUrl());
            }
        });
    }

    private void found(Bootstrap bootstrap, Path directory) throws IOException, InterruptedException {
        if (bootstrap.isAutomatic() && backup.isConfigured()) {
            try (Storage storage = backup.open()) {
                if (!new Repository(storage).catalog().all().isEmpty()) {
                    throw new IOException(storage + " holds a backup, so a cluster has run before");
                }
            }
        }
        runMember(alone(directory), alone -> {
            if (flags.isSet("enable-auth")) {
                boolean unused = alone.enableAuthentication();
            }
        });
    }

    private void restore(Bootstrap bootstrap, ClusterState state, Path directory)
            throws IOException, InterruptedException {
        // An operator's order has passed the same rules already.
        Optional<RecoveryRules.Refuse> refusal =
                bootstrap.refusal(Evidence.of(List.of(), bootstrap.isAutomatic() && backup.advances()));
        if (refusal.isPresent()) {
            throw new IOException(refusal.get().seen());
        }
        List<String> command = new ArrayList<>(List.of("akkadutl", "backup", "restore", backup.target()));
        try (Storage storage = backup.open()) {
            command.addAll(
                    BackupChoice.of(new Repository(storage), bootstrap, state).flags());
        }
        Stream.concat(BackupFlags.STORAGE.stream(), Stream.of(BackupFlags.IDENTITY))
                .map(Flag::name)
                .filter(flags::isGiven)
                .forEach(name -> command.add("--" + name + "=" + flags.text(name)));
        // The volume is sized for the data, and /tmp is not.
        command.addAll(List.of("--work-dir=" + directory.getParent(), "--"));
        command.addAll(memberFlags);
        command.addAll(alone(directory));

        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().remove(JAVA_OPTIONS);
        Process restore = builder.start();
        String error = "";
        try (BufferedReader output = restore.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                log.say(line);
                error = line.startsWith("Error: ") ? line.substring("Error: ".length()) : error;
            }
        }
        if (restore.waitFor() != 0) {
            throw new IOException(error.isEmpty() ? "akkadutl exited with code " + restore.exitValue() : error);
        }
    }

    /** A later flag replaces an earlier one. */
    private List<String> alone(Path directory) {
        return List.of(
                "--data-dir=" + directory,
                "--initial-cluster-state=new",
                "--initial-cluster=" + member.name() + "=" + peerUrl());
    }

    /** The flag that keeps the member's client port inside the pod. */
    static String privateListeners(ServerSettings member) {
        return "--listen-client-urls=" + PRIVATE_URL
                + (member.security().client() == null ? "" : "," + PRIVATE_TLS_URL);
    }

    /** Until it has a leader. */
    private void runMember(List<String> more, Work work) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("akkad").inheritIO();
        builder.command().addAll(memberFlags);
        builder.command().addAll(more);
        builder.command().add(privateListeners(member));
        builder.environment().put(JAVA_OPTIONS, Typed.environment().getOrDefault("MEMBER_JAVA_OPTS", ""));
        Process process = builder.start();
        try {
            Deadline deadline = Deadline.after(START_MAX);
            while (Peers.get(HEALTH).isEmpty()) {
                if (!process.isAlive() || deadline.isOver()) {
                    throw new IOException("its member did not start; see the log of its init container");
                }
                Deadline.after(POLL).await();
            }
            work.doWith(new Members(client));
        } catch (RpcException e) {
            throw new IOException("its member has refused a call: " + e.getMessage(), e);
        } finally {
            process.destroy();
            process.waitFor();
        }
        if (process.exitValue() != 0) {
            throw new IOException("its member exited with code " + process.exitValue());
        }
    }
}
