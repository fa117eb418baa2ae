package dev.akkad.sim.pair;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.recovery.Lookout;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.world.SimMember;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What one process sees of the others when it is forced or restored. */
record SimLookout(SimPair pair, SimMember self, Host host) implements Lookout {
    private static final double ROUND_TRIP = 0.1;

    /** All simulated members have one cluster id, as after a restore with the old token. */
    @Override
    public CompletableFuture<List<Sighting>> members(boolean asksOwnUrl, List<String> moreUrls) {
        return later(() -> pair.running().stream()
                .filter(other -> other != self && answers(other))
                .map(SimLookout::sighting)
                .toList());
    }

    @Override
    public CompletableFuture<Boolean> backupAdvances() {
        return later(() -> pair.hasBackup && pair.running().stream().anyMatch(SimMember::leads));
    }

    private boolean answers(SimMember other) {
        return !other.host().isPaused()
                && !other.node().members().isEmpty()
                && !pair.world.network().broken().contains(new Network.Link(other.id(), self.id()));
    }

    private static Sighting sighting(SimMember member) {
        Sighting.Standing own =
                Objects.requireNonNull(member.process()).hosted().standing();
        Collection<Long> voters = MemberRecord.voters(member.node().members());
        return new Sighting(
                member.name(),
                SimMember.CLUSTER_ID,
                member.id(),
                own.history(),
                voters.contains(member.id()) ? voters.size() : 0,
                own.activity());
    }

    private <T> CompletableFuture<T> later(Supplier<T> look) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        pair.world.loop().later(host, pair.time(ROUND_TRIP).toNanos(), () -> answer.complete(look.get()));
        return answer;
    }
}
