package dev.akkad.api;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.AutopilotStatus;
import dev.akkad.member.client.Diagnosis;
import dev.akkad.member.client.Reply;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.runtime.time.Clock;
import java.util.function.Supplier;

/** Answers only what the metrics ask. */
final class QuietDiagnosis implements Diagnosis {
    @Override
    public BackupState backup() {
        return new BackupState.NotExpected();
    }

    @Override
    public Lineage lineage() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Clock clock() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void verify(String name, String password, Reply<Outcome> reply) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Supplier<ClusterView> survey() {
        throw new UnsupportedOperationException();
    }

    @Override
    public AutopilotStatus autopilot() {
        throw new UnsupportedOperationException();
    }
}
