package dev.akkad.tools.backup.run;

import static dev.akkad.tools.backup.run.DrawnTarget.EMPTY;
import static dev.akkad.tools.backup.run.DrawnTarget.ETCD;
import static dev.akkad.tools.backup.run.DrawnTarget.FORCED;
import static dev.akkad.tools.backup.run.DrawnTarget.FROM_FILE;
import static dev.akkad.tools.backup.run.DrawnTarget.NOW;
import static dev.akkad.tools.backup.run.DrawnTarget.OTHER_ETCD;
import static dev.akkad.tools.backup.run.DrawnTarget.OWN_PROCESS;
import static dev.akkad.tools.backup.run.DrawnTarget.PRODUCTION;
import static dev.akkad.tools.backup.run.DrawnTarget.PROMOTED;
import static dev.akkad.tools.backup.run.DrawnTarget.RESTORED;
import static dev.akkad.tools.backup.run.Ownership.Granted.NAMED_BY_OPERATOR;
import static dev.akkad.tools.backup.run.Ownership.Granted.NO_FORMER_RECIPIENTS;
import static dev.akkad.tools.backup.run.Ownership.Granted.NO_OWNER;
import static dev.akkad.tools.backup.run.Ownership.Granted.OTHERS_STOPPED;
import static dev.akkad.tools.backup.run.Ownership.Granted.SAME_HISTORY;
import static dev.akkad.tools.backup.run.Ownership.Refused.STILL_WRITTEN;
import static dev.akkad.tools.backup.run.Ownership.Refused.STRANGER;
import static dev.akkad.tools.backup.run.Ownership.Refused.TOO_LONG_FOR_ONCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.akkad.machine.wire.pb.backuppb.RecipientSet;
import dev.akkad.machine.wire.pb.backuppb.Target;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.Heartbeat;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.backup.run.Ownership.Attempt;
import dev.akkad.tools.backup.run.Ownership.CompareKeys;
import dev.akkad.tools.backup.run.Ownership.Decision;
import dev.akkad.tools.backup.run.Ownership.Keys;
import dev.akkad.tools.backup.run.Ownership.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Times are in seconds before now. Production's relatives have branched from it 100 seconds ago. */
class OwnershipTest {
    private static final long OTHER_PROCESS = 2;
    private static final int GENERATION = 5;

    @TestFactory
    Stream<DynamicTest> whoMayBegin() {
        return Stream.of(
                row("the first cluster", of(EMPTY).after(), NO_OWNER),
                row("the owner", of(PRODUCTION).service(0), SAME_HISTORY),
                row("a cluster that came back empty", of(EMPTY), STRANGER),
                row("one that has waited for recipients", of(EMPTY).awaiting(61, 60), STRANGER),
                row("one that names the owner", of(EMPTY).service(0).takingOver("A"), NAMED_BY_OPERATOR),
                row("one that names another", of(EMPTY).takingOver("b"), STRANGER),
                row("a restore", of(RESTORED).service(101), OTHERS_STOPPED),
                row("a forced cluster", of(FORCED).service(101), OTHERS_STOPPED),
                row("a promoted standby", of(PROMOTED).service(10), waits(10, 60)),
                row("a restore from a file", of(FROM_FILE), new CompareKeys()),
                row("with the backup's keys", of(FROM_FILE).with(Keys.FROM_THE_BACKUP), OTHERS_STOPPED),
                row("with other keys", of(FROM_FILE).with(Keys.OTHER), STRANGER),
                row("etcd with another id", of(OTHER_ETCD).after(ETCD), new CompareKeys()),
                row("etcd with the same id", of(ETCD).after(ETCD).service(10), waits(10, 60)),
                row("a restore of a former owner", of(RESTORED).after(EMPTY, PRODUCTION), OTHERS_STOPPED),
                row("a former owner", of(PRODUCTION).after(FROM_FILE, PRODUCTION), OTHERS_STOPPED),
                row("one that an operator replaced", of(PRODUCTION).after(EMPTY, PRODUCTION), STRANGER),
                row("the owner in an outdated record", of(EMPTY).recorded(EMPTY, 1), SAME_HISTORY),
                row("another in an outdated record", of(PRODUCTION).recorded(EMPTY, 1), SAME_HISTORY),
                row("another in a current record", of(PRODUCTION).recorded(EMPTY, GENERATION), STRANGER));
    }

    @TestFactory
    Stream<DynamicTest> whenTheOwnerHasStopped() {
        return Stream.of(
                row("a clone waits for --stale-after", of(RESTORED).service(10), waits(10, 900)),
                row("the next heartbeat refuses it", of(RESTORED).service(1).awaiting(21, 900), STILL_WRITTEN),
                row("it waits on", of(RESTORED).service(10).awaiting(10, 900), waits(10, 900)),
                row("the silence is over", of(RESTORED).service(10).waitedOut(10, 900), OTHERS_STOPPED),
                row("another silence is over", of(RESTORED).service(1).waitedOut(21, 900), STILL_WRITTEN),
                row("a clone's job", of(RESTORED).service(10).once(), TOO_LONG_FOR_ONCE),
                row("a clone of a stopped service", of(RESTORED).beat(10, 0, 0, 60), waits(10, 60)),
                row("a successor of one", of(PROMOTED).beat(-10, 0, 0, 60), OTHERS_STOPPED),
                row("a job's next run", of(RESTORED).beat(200, 0, 5400, 90_000), waits(200, 5400)),
                row("perhaps its own job", of(ETCD).beat(200, 0, 5400, 90_000), OTHERS_STOPPED),
                row("an older release", of(RESTORED).written(60), waits(60, 60)),
                row("one that has stopped", of(RESTORED).written(61), OTHERS_STOPPED));
    }

    @TestFactory
    Stream<DynamicTest> whoMayContinue() {
        return Stream.of(
                continues("the owner", of(PRODUCTION), true),
                continues("a clone", of(RESTORED), false),
                continues("no history id, and the same cluster id", of(ETCD), true),
                continues("another cluster id", of(OTHER_ETCD), false),
                continues("a successor is recorded", of(PRODUCTION).recorded(RESTORED, GENERATION + 1), false),
                continues("that record is outdated", of(PRODUCTION).recorded(RESTORED, GENERATION - 1), true));
    }

    @TestFactory
    Stream<DynamicTest> whichRecipientsMayReturn() {
        return Stream.of(
                encrypts("the current ones", of(PRODUCTION).service(10), 2, NO_FORMER_RECIPIENTS),
                encrypts("new ones", of(PRODUCTION).service(10), 3, NO_FORMER_RECIPIENTS),
                encrypts("former ones", of(PRODUCTION).service(10), 1, waits(10, 60)),
                encrypts("the other runs on", of(PRODUCTION).service(1).awaiting(21, 60), 1, STILL_WRITTEN),
                encrypts("it may be restarting", of(PRODUCTION).beat(10, 0, 0, 60), 1, waits(10, 60)),
                encrypts("it was a job", of(PRODUCTION).beat(10, 0, 5400, 90_000), 1, OTHERS_STOPPED));
    }

    private static DynamicTest row(String name, Facts facts, Decision expected) {
        Decision decision = facts.found().mayBegin(facts.former, facts.written, facts.keys, facts.attempt());
        return dynamicTest(name, () -> assertThat(decision).isEqualTo(expected));
    }

    private static DynamicTest continues(String name, Facts facts, boolean expected) {
        boolean mayContinue = facts.found().mayContinue(PRODUCTION);
        return dynamicTest(name, () -> assertThat(mayContinue).isEqualTo(expected));
    }

    private static DynamicTest encrypts(String name, Facts facts, long recipients, Decision expected) {
        Decision decision = facts.found().mayEncryptTo(recipients, facts.attempt());
        return dynamicTest(name, () -> assertThat(decision).isEqualTo(expected));
    }

    private static Facts of(Origin cluster) {
        return new Facts(cluster);
    }

    private static Wait waits(int ago, int silence) {
        return new Wait(NOW.minusSeconds(ago), Duration.ofSeconds(silence));
    }

    static Catalog catalog(int newestGeneration, List<Heartbeat> beats) {
        Map<String, Long> objects = new HashMap<>();
        for (int generation = 1; generation <= newestGeneration; generation++) {
            objects.put(Name.start(generation).toString(), 1L);
        }
        beats.forEach(beat -> objects.put(beat.toString(), 0L));
        return new Catalog(objects);
    }

    /** At first, production wrote the target an hour ago, and the recipients 2 have replaced the recipients 1. */
    private static final class Facts {
        private final Origin cluster;
        private final List<Heartbeat> beats = new ArrayList<>();
        private List<Origin> former = List.of(PRODUCTION);
        private TargetRecord record = new TargetRecord(
                1,
                Target.newBuilder()
                        .addRecipients(RecipientSet.newBuilder().setId(1).addAbbreviations("age1former"))
                        .addRecipients(RecipientSet.newBuilder().setId(2).addAbbreviations("age1current"))
                        .build(),
                Optional.empty());
        private Instant written = NOW.minusSeconds(3600);
        private Keys keys = Keys.NOT_COMPARED;
        private Settings flags = DrawnTarget.flags(false, "");
        private Optional<Wait> awaited = Optional.empty();
        private boolean isWaitOver;

        Facts(Origin cluster) {
            this.cluster = cluster;
        }

        Facts after(Origin... newestFirst) {
            former = List.of(newestFirst);
            return this;
        }

        Facts recorded(Origin owner, long generation) {
            record = record.withOwner(owner, generation);
            return this;
        }

        /** Adds the heartbeat of a running service with the default flags. */
        Facts service(int ago) {
            return beat(ago, 60, 60, 900);
        }

        Facts beat(int ago, int running, int next, int expected) {
            beats.add(DrawnTarget.beat(NOW.minusSeconds(ago), OTHER_PROCESS, GENERATION, running, next, expected));
            return this;
        }

        Facts written(int ago) {
            written = NOW.minusSeconds(ago);
            return this;
        }

        Facts with(Keys compared) {
            keys = compared;
            return this;
        }

        Facts once() {
            flags = DrawnTarget.flags(true, "");
            return this;
        }

        Facts takingOver(String id) {
            flags = DrawnTarget.flags(false, id);
            return this;
        }

        Facts awaiting(int ago, int silence) {
            awaited = Optional.of(waits(ago, silence));
            return this;
        }

        Facts waitedOut(int ago, int silence) {
            isWaitOver = true;
            return awaiting(ago, silence);
        }

        Ownership found() {
            return new Ownership(catalog(GENERATION, beats), record, cluster);
        }

        Attempt attempt() {
            return new Attempt(OWN_PROCESS, flags, false, NOW, awaited, isWaitOver);
        }
    }
}
