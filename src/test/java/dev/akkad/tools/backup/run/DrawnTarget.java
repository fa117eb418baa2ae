package dev.akkad.tools.backup.run;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.machine.wire.pb.backuppb.RecipientSet;
import dev.akkad.machine.wire.pb.backuppb.Target;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Retention;
import dev.akkad.tools.backup.TargetRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A target, a cluster that asks for it, and what happens while it waits. Any change to the drawing invalidates the
 * record of {@link OwnershipRecordTest}.
 *
 * @param generations the header that names the cluster of each, oldest first
 * @param endMatches whether the cluster has the backup's last changes
 * @param keysMatch whether the cluster's keys show a restore from the backup
 */
record DrawnTarget(
        Origin cluster,
        List<Header> generations,
        TargetRecord record,
        Instant written,
        boolean endMatches,
        boolean keysMatch,
        boolean hasFormerRecipients,
        boolean wasGranted,
        Settings flags,
        List<Step> steps) {
    static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    static final long OWN_PROCESS = 1;

    private static final long FOUNDING = NOW.minus(Duration.ofDays(100)).toEpochMilli();

    /** The relatives of production have branched from it 100 seconds ago. */
    private static final long BRANCHING = NOW.minusSeconds(100).toEpochMilli();

    private static final Lineage PARENT = Lineage.FOUNDED.named(0xa, FOUNDING);

    static final Origin PRODUCTION = new Origin(1, PARENT);
    static final Origin RESTORED = new Origin(1, Lineage.restored(70, 5, PARENT).named(0xb, BRANCHING));
    static final Origin SIBLING = new Origin(2, Lineage.restored(71, 5, PARENT).named(0xc, BRANCHING));
    static final Origin FORCED = new Origin(1, PARENT.forced(0xd, 5, 9, BRANCHING));
    static final Origin PROMOTED =
            new Origin(3, Lineage.FOUNDED.named(0xe, FOUNDING).promoted(PARENT, 5, 0));
    static final Origin FROM_FILE =
            new Origin(1, Lineage.restored(72, 5, Lineage.UNKNOWN).named(0xf, BRANCHING));
    static final Origin EMPTY = new Origin(1, Lineage.FOUNDED.named(0x10, BRANCHING));
    static final Origin ETCD = new Origin(1, Lineage.UNKNOWN);
    static final Origin OTHER_ETCD = new Origin(4, Lineage.UNKNOWN);

    /** The time of an attempt, and the heartbeats that the target then holds. */
    record Step(Instant now, List<Heartbeat> beats) {}

    static DrawnTarget draw(Random random) {
        List<Origin> clusters = Stream.generate(() -> cluster(random))
                .limit(oneOf(random, 0, 1, 1, 1, 2, 2, 2, 3, 3))
                .toList();
        int newest = clusters.size();
        Origin owner = newest == 0 || random.nextInt(6) == 0 ? cluster(random) : clusters.get(newest - 1);
        TargetRecord none = new TargetRecord(0, Target.getDefaultInstance(), Optional.empty());
        String named = oneOf(random, "", "", "", "", "", "", "", "A", owner.id());
        return new DrawnTarget(
                cluster(random),
                // Only a snapshot's header has the whole lineage.
                clusters.stream()
                        .map(each -> (random.nextInt(4) == 0 ? each.header() : each.snapshotHeader()).build())
                        .toList(),
                random.nextInt(6) == 0 ? none : none.withOwner(owner, Math.max(0, newest + oneOf(random, 0, 0, -1, 1))),
                NOW.minusSeconds(oneOf(random, -600, 5, 60, 61, 3600)),
                random.nextBoolean(),
                random.nextBoolean(),
                random.nextInt(5) == 0,
                random.nextInt(5) == 0,
                flags(random.nextInt(3) == 0, named),
                steps(random, newest));
    }

    /** The record in which other recipients have replaced the process's, if that was drawn. */
    TargetRecord recordFor(long ownRecipients) {
        Target.Builder content = record.content().toBuilder();
        if (hasFormerRecipients) {
            content.addRecipients(RecipientSet.newBuilder().setId(ownRecipients).addAbbreviations("age1former"));
            content.addRecipients(RecipientSet.newBuilder().setId(-1).addAbbreviations("age1current"));
        }
        return new TargetRecord(0, content.build(), Optional.empty());
    }

    static Settings flags(boolean once, String takesOverFrom) {
        Duration any = Duration.ofSeconds(5);
        Retention.Given retention = new Retention.Given(Optional.empty(), Optional.empty());
        return new Settings(any, any, any, retention, true, any, any, once, false, false, takesOverFrom);
    }

    /** The three durations are in seconds. */
    static Heartbeat beat(Instant time, long process, long generation, int running, int next, int expected) {
        return new Heartbeat(
                time,
                process,
                generation,
                5,
                true,
                Duration.ofSeconds(running),
                Duration.ofSeconds(next),
                Duration.ofSeconds(expected));
    }

    private static List<Step> steps(Random random, int newest) {
        List<Step> steps = new ArrayList<>();
        List<Heartbeat> beats = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            beats.add(beat(random, NOW.minusSeconds(oneOf(random, -600, 0, 10, 60, 61, 100, 101, 900, 901)), newest));
        }
        for (Instant now = NOW; steps.size() < 3; ) {
            steps.add(new Step(now, List.copyOf(beats)));
            now = now.plusSeconds(oneOf(random, 2, 2, 60, 61, 240, 900));
            if (random.nextInt(3) == 0) {
                beats.add(beat(random, now.minusSeconds(1), newest));
            }
        }
        return steps;
    }

    private static Heartbeat beat(Random random, Instant time, int newest) {
        long process = OWN_PROCESS + random.nextInt(4);
        long generation = Math.max(0, newest - oneOf(random, 0, 0, 0, 0, 0, 1));
        return switch (random.nextInt(6)) {
            case 0 -> beat(time, process, generation, 0, 0, 60); // A service has been stopped.
            case 1 -> beat(time, process, generation, 0, 5400, 90_000); // An hourly job has ended.
            case 2 -> beat(time, process, generation, 12, 240, 240); // A job runs, with silences at the limit.
            default -> beat(time, process, generation, 60, 60, 900); // A service runs.
        };
    }

    private static Origin cluster(Random random) {
        return oneOf(
                random,
                PRODUCTION,
                PRODUCTION,
                RESTORED,
                SIBLING,
                FORCED,
                PROMOTED,
                FROM_FILE,
                EMPTY,
                ETCD,
                OTHER_ETCD);
    }

    @SafeVarargs
    private static <T> T oneOf(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
