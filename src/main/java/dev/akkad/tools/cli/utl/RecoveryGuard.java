package dev.akkad.tools.cli.utl;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.membership.recovery.Candidate;
import dev.akkad.member.membership.recovery.Evidence;
import dev.akkad.member.membership.recovery.Kin;
import dev.akkad.member.membership.recovery.Objection;
import dev.akkad.member.membership.recovery.RecoveryRules;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.server.Recovery;
import dev.akkad.tools.backup.Pulse;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.storage.WitnessFile;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;

/** Carries out the {@link RecoveryRules} for {@code recover}. */
final class RecoveryGuard {
    private final Job job;
    private final Replay replay;
    private final Recovery recovery;
    private final Optional<WitnessClient> witness;
    private final Kin kin;
    private final long occasion;
    private final Set<Long> settled = new HashSet<>();

    /** @param lineage of the data that are to be restored */
    RecoveryGuard(Job job, Replay replay, Recovery recovery, Lineage lineage) throws Failure, IOException {
        this.job = job;
        this.replay = replay;
        this.recovery = recovery;
        Path file = recovery.settings().witnessFile();
        this.witness = file == null ? Optional.empty() : Optional.of(new WitnessClient(WitnessFile.open(file)));
        this.kin = new Kin(lineage, 0, Set.of());
        this.occasion = Objects.hash(recovery.settings().name(), lineage.id(), RecoveryClaim.nextName(replay));
    }

    /** For {@code --compare}, whose advice would be to replace it. */
    static void requireNoCluster(Recovery recovery) throws Failure, IOException {
        Evidence seen = Evidence.of(recovery.sight(), false);
        if (RecoveryRules.decide(Candidate.of(Kin.UNKNOWN, 0, Set.of()), seen, /* isFirstLook= */ false, any -> false)
                instanceof RecoveryRules.Refuse refuse) {
            throw Failure.error(refuse.seen())
                    .withHint("akkadutl: to keep it, start this member as usual; it catches up");
        }
    }

    /** Changes nothing. Returns the objections about which the member's first start need not ask again. */
    Set<Long> check() throws Failure, IOException {
        Evidence seen = look();
        RecoveryRules.Proceed proceed = decide(seen);
        proceed.overruled().forEach(objection -> job.remark("warning: going on in spite of this: " + objection.seen()));
        settled.addAll(proceed.overruledKeys());
        settled.add(Objection.BACKUP.key());
        for (Sighting member : seen.members()) {
            job.remark("warning: " + member.name() + " runs on data that may be newer than the backup;"
                    + " to find out, stop it, and run recover --compare there");
        }
        return Set.copyOf(settled);
    }

    /** Looks again first, because a fence cannot be undone, and the restore may have taken long. */
    void fence() throws Failure, IOException {
        Evidence seen = look();
        RecoveryRules.Proceed proceed = decide(seen);
        if (!proceed.fence().isEmpty()) {
            try {
                witness.orElseThrow().fence(proceed.fence()).join();
                job.println("fenced the witness, so no member of the former pair can go on alone");
            } catch (CompletionException e) {
                var unused = decide(seen.with(Evidence.Witness.failed(e)));
            }
        }
    }

    private Evidence look() throws IOException {
        try {
            Evidence seen = gather(/* backupAdvances= */ false);
            if (ask(seen, /* isFirstLook= */ true) instanceof RecoveryRules.Wait) {
                long electionMillis = recovery.settings().timing().electionMillis();
                Deadline.after(Duration.ofMillis(RecoveryRules.PAUSE * electionMillis))
                        .await();
                seen = gather(/* backupAdvances= */ false);
            }
            if (!candidate().needsBackup() || !RecoveryRules.needsHeartbeat(candidate(), seen)) {
                return seen;
            }
            job.remark("no cluster answers; watching the backup's heartbeat, in case it serves elsewhere");
            return new Evidence(
                    seen.members(), Pulse.advances(replay.repository().storage()), seen.witness());
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted");
        }
    }

    private Candidate candidate() {
        return Candidate.of(kin, occasion, settled);
    }

    private Evidence gather(boolean backupAdvances) throws IOException {
        return new Evidence(
                recovery.sight(),
                backupAdvances,
                witness.map(client -> Evidence.Witness.of(client).join()).orElse(new Evidence.Witness.None()));
    }

    private RecoveryRules.Proceed decide(Evidence seen) throws Failure {
        RecoveryRules.Decision decision = ask(seen, /* isFirstLook= */ false);
        if (decision instanceof RecoveryRules.Refuse refuse) {
            throw Failure.error("this would replace a cluster that may still live. " + refuse.seen())
                    .withHint("akkadutl: nothing was changed. To test the backup, use backup rehearse. Only if no old"
                            + " member will take writes again, add --confirm-recovery " + refuse.confirmation());
        }
        return (RecoveryRules.Proceed) decision; // a cluster of one waits for no fellow
    }

    private RecoveryRules.Decision ask(Evidence seen, boolean isFirstLook) {
        return RecoveryRules.decide(candidate(), seen, isFirstLook, job.flags().text("confirm-recovery")::equals);
    }
}
