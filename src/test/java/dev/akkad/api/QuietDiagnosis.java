package dev.akkad.api;

import dev.akkad.machine.MachineKit;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.tenant.TenantKit;
import dev.akkad.member.client.AutopilotStatus;
import dev.akkad.member.client.Diagnosis;
import dev.akkad.member.client.Occupancy;
import dev.akkad.member.client.Reply;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.runtime.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers only what the metrics ask. */
final class QuietDiagnosis implements Diagnosis {
    @Override
    public BackupState backup() {
        return new BackupState.NotExpected();
    }

    @Override
    public Optional<Occupancy> occupancy(String viewer) {
        MachineKit kit = new MachineKit();
        kit.done(TenantKit.add("any", TenantKit.bytes(1)));
        return Optional.of(new Occupancy(kit.machine, viewer, usage -> usage, () -> Capacity.ANY));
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
    public Supplier<ClusterView> survey(String viewer) {
        throw new UnsupportedOperationException();
    }

    @Override
    public AutopilotStatus autopilot() {
        throw new UnsupportedOperationException();
    }
}
