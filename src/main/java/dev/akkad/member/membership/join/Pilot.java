package dev.akkad.member.membership.join;

import dev.akkad.member.health.meter.AutopilotLog;
import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.belonging.JoinRequest.State;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.Supersession;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The life of a process with {@code --autopilot}. Without usable data it runs a {@link Joiner} and prepares the
 * directory for what that decides. It then starts the member, and begins again if the member's data turn out to be
 * damaged, or the member was replaced. Without that flag, it only rejoins a lone founder after a {@link Summons}.
 *
 * <p>All methods run on the host's one thread. An exception from any of them ends the process. Each write to the
 * directory is a task of its own, so that the simulation can crash the process after it.
 */
public final class Pilot {
    private static final Duration ROUND = Duration.ofMillis(300);
    private static final String RULE = "join";
    private static final String RECOVERY_ADVICE =
            ". If all members have lost their data, get the cluster back from its backup with akkadutl recover";

    @FunctionalInterface
    public interface Task {
        void run() throws IOException;
    }

    /** The process around the pilot: the server's, or the simulation's. */
    public interface Host {
        /** Thread-safe. Does nothing once the process is stopping. */
        void later(Duration delay, Task task);

        /** Opens the peer port for {@code handler}. */
        JoinTransport listen(JoinHandler handler) throws IOException;

        void stopListening();

        /**
         * @param nonces for the member's {@link FounderNonces}
         * @throws DamagedException if its files are damaged
         */
        void startMember(Map<String, Long> nonces) throws IOException;

        /** Runs {@code then} when the member has let go of its files and ports. */
        void stopMember(Task then);

        void exitAsRemoved();

        /** Present if this process must consult a backup before a founding. */
        default Optional<Backup> backup() {
            return Optional.empty();
        }
    }

    @FunctionalInterface
    public interface Backup {
        /** Why no cluster may be founded, as far as is known. It begins to find out, and never blocks. */
        Optional<String> objection();
    }

    /**
     * @param clusterId the one that these flags would found
     * @param isExisting {@code --initial-cluster-state=existing}
     * @param isAlone {@code --force-new-cluster}
     * @param backupMember who consults the backup, or the empty text for each founder; absent without a backup
     */
    public record Flags(
            String name,
            long clusterId,
            boolean isExisting,
            boolean isAlone,
            AutopilotSettings autopilot,
            Optional<String> backupMember) {
        public Flags(String name, long clusterId, boolean isExisting, boolean isAlone, AutopilotSettings autopilot) {
            this(name, clusterId, isExisting, isAlone, autopilot, Optional.empty());
        }

        /** The peer URLs of the other founders, by name. */
        SortedMap<String, List<String>> others() {
            SortedMap<String, List<String>> others = new TreeMap<>(autopilot.founders());
            others.remove(name);
            return others;
        }
    }

    private final Flags flags;
    private final JoinFiles files;
    private final Host host;
    private final Clock clock;
    private final RandomGenerator nonces;
    private final AutopilotLog log = new AutopilotLog();

    private boolean hasServed;

    /** @param nonces no other process may draw the same */
    public Pilot(Flags flags, JoinFiles files, Host host, Clock clock, RandomGenerator nonces) {
        this.flags = flags;
        this.files = files;
        this.host = host;
        this.clock = clock;
        this.nonces = nonces;
    }

    public void start() throws IOException {
        files.checkSupersession();
        resume();
    }

    private void resume() throws IOException {
        Optional<Supersession> supersession = files.supersession();
        if (supersession.isPresent()) {
            giveWay(supersession.get());
            return;
        }
        OptionalLong marked = files.markedHistory();
        // An operator who forces a cluster from damaged data has chosen them.
        if (marked.isPresent() && !isForcing()) {
            new Enrolment(State.DAMAGED, marked.getAsLong()).start();
            return;
        }
        try {
            if (files.hasLog()) {
                host.startMember(Map.of());
                return;
            }
            files.requireUsable(); // before the cluster is changed for it
        } catch (DamagedException e) {
            markDamaged(String.valueOf(e.getMessage()), 0);
            host.later(Duration.ZERO, this::start);
            return;
        }
        boolean mayFound = flags.autopilot().founders().containsKey(flags.name())
                && !flags.isExisting()
                && !files.hasNote()
                && !files.hasFilesAside();
        new Enrolment(mayFound ? State.MAY_FOUND : State.EMPTY, 0).start();
    }

    /** The member is a lone founder, and the leader of an older history has summoned it. */
    public void onSuperseded(Supersession supersession) throws IOException {
        files.supersede(supersession);
        step("this member founded an empty cluster, but belongs to the older history %x; it stops serving"
                .formatted(supersession.history()));
        host.stopMember(this::start);
    }

    private void giveWay(Supersession supersession) throws IOException {
        if (supersession.rejoins() && !flags.isAlone()) {
            Enrolment enrolment = new Enrolment(State.SUPERSEDED, 0);
            enrolment.joiner.alsoAsk(supersession.peers());
            enrolment.start();
            return;
        }
        log.waiting(
                clock.wallMillis(),
                RULE,
                supersession.rejoins()
                        ? "it cannot rejoin with --force-new-cluster"
                        : ("an operator must choose between this member's data and the older history %x of %s."
                                        + " To set its data aside and rejoin: akkadutl lineage rejoin %s"
                                        + " ; to go on alone: akkadutl lineage keep %3$s")
                                .formatted(
                                        supersession.history(),
                                        String.join(", ", supersession.peers().keySet()),
                                        files.quotedPath()));
        host.later(ROUND, this::resume);
    }

    /** The member serves clients. */
    public void onReady() throws IOException {
        hasServed = true;
        files.deleteNote();
    }

    /** The member refuses clients, because its data are damaged. @param history theirs; 0 = not known */
    public void onDamaged(String reason, long history) throws IOException {
        markDamaged(reason, history); // first: if the member does not stop, the next process goes on from here
        host.stopMember(this::start);
    }

    /** The member has heard that it is removed. Its files stay as they are until the leader has a place for it. */
    public void onRemoved(long history) {
        if (canRejoin()) {
            step("this member was removed; asking the leader whether it is to rejoin");
            host.stopMember(() -> new Enrolment(State.REMOVED, history).start());
        } else {
            host.exitAsRemoved();
        }
    }

    /** Once the member has served, the setting has been carried out or ignored, and prevents no rebuild. */
    private boolean isForcing() {
        return flags.isAlone() && !hasServed;
    }

    private boolean canRejoin() {
        return !flags.others().isEmpty() && !isForcing();
    }

    private void markDamaged(String reason, long history) throws IOException {
        if (!canRejoin() || !files.isFounded()) {
            throw new DamagedException(reason);
        }
        files.mark(reason, history);
        log.step(clock.wallMillis(), "repair", "this member must be rebuilt: " + reason);
    }

    private void step(String text) {
        log.step(clock.wallMillis(), RULE, text);
    }

    /** The way from no usable data to a member, under one nonce. */
    private final class Enrolment {
        private final long history;
        private final boolean isSuperseded;
        private final boolean hasFiles;
        private final String fingerprint;
        private final Joiner joiner;

        Enrolment(State state, long history) throws IOException {
            if (flags.others().isEmpty() && state != State.MAY_FOUND && state != State.SUPERSEDED) {
                throw new IOException("cannot join: --initial-cluster names no other member");
            } else if (isForcing() && !flags.others().isEmpty()) {
                throw new IOException("--force-new-cluster is for the member that still has its data");
            }
            this.history = history;
            this.isSuperseded = state == State.SUPERSEDED;
            this.hasFiles = state == State.DAMAGED || state == State.REMOVED || isSuperseded && files.hasLog();
            this.fingerprint = files.fingerprint(hasFiles);
            this.joiner = new Joiner(flags, nonces.nextLong() | 1, state, hasFiles ? files.memberId() : 0);
            joiner.veto(host.backup().map(backup -> "it consults the backup once all founders are there"));
        }

        void start() throws IOException {
            ask(host.listen(joiner));
        }

        private void ask(JoinTransport transport) throws IOException {
            SortedMap<String, JoinRequest> requests = joiner.requests(history, files.spareBytes(), isBlocked());
            SortedMap<String, JoinAnswer> answers = new TreeMap<>();
            Set<String> pending = new TreeSet<>(requests.keySet());
            Task decideIfOver = () -> {
                if (pending.isEmpty()) {
                    carryOut(joiner.decide(answers), transport);
                }
            };
            requests.forEach((peer, request) -> transport.ask(
                    request,
                    answer -> host.later(Duration.ZERO, () -> {
                        answer.ifPresent(given -> answers.put(peer, given));
                        pending.remove(peer);
                        decideIfOver.run();
                    })));
            decideIfOver.run(); // a single founder has nobody to ask
        }

        private boolean isBlocked() {
            return hasFiles && files.hasFilesAside();
        }

        private void carryOut(Joiner.Decision decision, JoinTransport transport) throws IOException {
            if (isSuperseded && files.supersession().isEmpty()
                    || !hasFiles && files.isRecovered()
                    || !fingerprint.equals(files.fingerprint(hasFiles))) {
                host.stopListening(); // an operator has kept, recovered or replaced the files, or the real ones are
                // back
                host.later(Duration.ZERO, Pilot.this::start);
            } else if (decision instanceof Joiner.Wait wait) {
                boolean mayNeedRecovery = flags.backupMember().isPresent() && !hasFiles && !joiner.hasFoundCluster();
                log.waiting(clock.wallMillis(), RULE, wait.reason() + (mayNeedRecovery ? RECOVERY_ADVICE : ""));
                host.later(ROUND, () -> ask(transport));
            } else if (decision instanceof Joiner.ConsultBackup consult) {
                log.waiting(clock.wallMillis(), RULE, consult.reason());
                joiner.veto(host.backup().flatMap(Backup::objection));
                host.later(ROUND, () -> ask(transport));
            } else if (decision instanceof Joiner.Remember) {
                files.writeNote();
                step("the cluster has run, so this member joins it");
                host.later(Duration.ZERO, () -> ask(transport));
            } else if (decision.equals(new Joiner.GiveUp(JoinAnswer.Kind.DISMISSED))) {
                host.exitAsRemoved();
            } else if (isBlocked() || decision instanceof Joiner.GiveUp) {
                throw new DamagedException("this member is removed, and autopilot does not rebuild it again while "
                        + files.aside() + " exists: check the disk, delete that directory, and start again");
            } else if (hasFiles) {
                setAside();
                host.later(Duration.ZERO, () -> takeId(decision));
            } else {
                takeId(decision);
            }
        }

        private void setAside() throws IOException {
            if (files.markedHistory().isEmpty()) {
                files.mark(
                        (isSuperseded
                                        ? "its member founded an empty cluster beside an older one"
                                        : "its member was replaced")
                                + "; the files are not known to be damaged",
                        history);
            }
            files.setAside();
            step("kept the old files as " + files.aside());
        }

        private void takeId(Joiner.Decision decision) throws IOException {
            host.stopListening();
            if (decision instanceof Joiner.Join join) {
                files.assign(Optional.of(new Identity(join.clusterId(), join.memberId(), flags.name())));
                step("joining as member " + Long.toHexString(join.memberId()));
            } else {
                files.assign(Optional.empty());
                step("founding a cluster: no founder has run before");
            }
            Map<String, Long> nonces = decision instanceof Joiner.Found found ? found.nonces() : Map.of();
            host.later(Duration.ZERO, () -> host.startMember(nonces));
        }
    }
}
