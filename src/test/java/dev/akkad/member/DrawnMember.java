package dev.akkad.member;

import static dev.akkad.DecisionRecord.oneOf;

import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.JoinSecret;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** Member 1 in a drawn state, with few ids and snapshots, so that those of its peers often equal its own. */
public final class DrawnMember {
    public static final long SELF = 1;
    public static final long HISTORY = 0xa;
    public static final long OTHER_HISTORY = 0xb;
    public static final long SNAPSHOT = 0x51;
    public static final long OTHER_SNAPSHOT = 0x52;
    public static final JoinSecret SECRET = new JoinSecret("a shared secret");

    public final List<PeerMessage> sent = new ArrayList<>();
    public final ManualClock clock = new ManualClock();
    public final MemberContext context;

    private final SplittableRandom random;

    public DrawnMember(SplittableRandom random) {
        this.random = random;
        this.context = MemberContexts.of(settings(), sent, clock);
        clock.pass(oneOf(random, 1_000, 200_000, 1_000_000));
        Lineage lineage = lineage();
        if (random.nextInt(6) > 0) {
            open(lineage);
        }
        var histories = context.peerState().histories;
        histories.stored(lineage, oneOf(random, 0, 1), oneOf(random, 0L, 0L, lineage.snapshot()));
        histories.dismiss(dismissed());
        if (random.nextInt(12) > 0) {
            histories.replayed(oneOf(random, 0, 1, 1, 4));
        }
    }

    private MemberSettings settings() {
        List<MemberRecord> founders = LongStream.rangeClosed(1, oneOf(random, 1, 1, 3))
                .mapToObj(id -> new MemberRecord(id, "m" + id, urls(id), List.of(), false))
                .toList();
        AutopilotSettings autopilot = new AutopilotSettings(
                true,
                0,
                Map.of(),
                Duration.ZERO,
                0,
                urls(SELF),
                AutopilotSettings.GRACE,
                Optional.of(SECRET).filter(secret -> random.nextBoolean()),
                false);
        return MemberContexts.settings(
                oneOf(random, SELF, SELF, SELF, 2L),
                founders,
                MemberSettings.AutoCompaction.OFF,
                new MemberSettings.Reconfiguration(true, 1, random.nextInt(5) == 0, false, autopilot),
                MemberSettings.Maintenance.DEFAULT);
    }

    private Lineage lineage() {
        Lineage restored = Lineage.restored(SNAPSHOT, 1, Lineage.UNKNOWN);
        Lineage origin = oneOf(random, Lineage.UNKNOWN, Lineage.FOUNDED, Lineage.FOUNDED, restored, restored);
        return random.nextBoolean() ? origin : origin.named(HISTORY, oneOf(random, 500, 900_000));
    }

    private void open(Lineage lineage) {
        Machine machine = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
        machine.meta().lineage().apply(new Request.SetHistory(Request.SetHistory.Step.NAME, lineage), 1);
        int members = oneOf(random, 0, 1, 1, 1, 2, 3, 3, 4);
        for (long id = 1; id <= members; id++) {
            change(machine, id == 4 ? MemberChange.Kind.ADD_LEARNER : MemberChange.Kind.ADD, id);
        }
        if (members > 1 && random.nextInt(3) == 0) {
            change(machine, MemberChange.Kind.REMOVE, oneOf(random, 1, 2));
        }
        if (members > 0 && random.nextInt(3) == 0) {
            var unused = machine.apply(machine.appliedIndex() + 1, 1, new Request.PublishMember(SELF, "m", urls(9)));
        }
        context.machineState().machineOpened(machine);
        context.machineState().publishMachine(machine);
    }

    private static void change(Machine machine, MemberChange.Kind kind, long id) {
        var unused = machine.applyMemberChange(machine.appliedIndex() + 1, 1, new MemberChange(kind, id, urls(id)));
    }

    private static List<String> urls(long id) {
        return List.of("http://m" + id + ":2380");
    }

    public Set<Long> dismissed() {
        return random.nextInt(6) == 0 ? Set.of(OTHER_HISTORY) : Set.of();
    }

    /** What a peer may announce. */
    public Lineage announcement() {
        return Lineage.of(
                oneOf(random, 0L, HISTORY, OTHER_HISTORY),
                oneOf(random, 0L, Lineage.NO_SNAPSHOT, SNAPSHOT, SNAPSHOT, OTHER_SNAPSHOT));
    }

    /** @param leader 0 = none */
    public void follow(long leader) {
        context.raftState().publishView(new RaftView(1, leader, 0, 0, 0, false));
    }
}
