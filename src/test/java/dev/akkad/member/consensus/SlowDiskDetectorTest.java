package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.health.meter.DiskTime;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.ManualClock;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Input;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower whose leader commits each entry within a millisecond, long before it is durable here. */
final class SlowDiskDetectorTest {
    private final ManualClock clock = new ManualClock();
    private final DiskTime disk = new DiskTime();
    private final SlowDiskDetector detector = new SlowDiskDetector(clock, disk, Duration.ofMillis(100));
    private final Raft raft = follower();
    private final List<Input> news = new ArrayList<>();

    private static Raft follower() {
        RaftLog log = new RaftLog();
        log.apply(new RaftEvent.Bootstrapped(Membership.ofVoters(List.of(1L, 2L, 3L))));
        MemberSettings settings = MemberContexts.of(1, List.of()).env().settings();
        return Raft.recover(RaftTuning.of(settings), new SplittableRandom(1), log, 0);
    }

    private long turn(Input input) {
        long sequence = raft.step(input).sequence();
        Input next = detector.next(raft);
        if (next != null) {
            news.add(next);
        }
        return sequence;
    }

    private long append(List<Entry> entries) {
        return turn(new Input.Receive(
                new Message.AppendRequest(1, 2, 1, raft.lastIndex(), raft.lastTerm(), raft.lastIndex(), entries)));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # The milliseconds that each entry waits for the disk, and that the two threads wait for a processor.
            50,  0,  0, true
            50, 50, 50, true
             1, 50,  0, false
             1,  0, 50, false
            """)
    void onlyTheWaitForTheDiskCounts(long diskMillis, long journalMillis, long raftMillis, boolean isSlow) {
        for (long index = 1; index <= 20; index++) {
            long sequence = append(List.of(new Entry(index, 1, Entry.Kind.COMMAND, Bytes.utf8("x"))));
            disk.begin(clock.monotonicNanos());
            clock.pass(1);
            append(List.of());
            clock.pass(diskMillis);
            clock.passBusy(journalMillis);
            disk.end(clock.monotonicNanos(), clock::threadBusyNanos);
            clock.pass(raftMillis);
            turn(new Input.Persisted(sequence));
        }

        assertThat(raft.committed()).isEqualTo(20);
        assertThat(news).isEqualTo(isSlow ? List.of(new Input.SlowDisk(true)) : List.of());
    }
}
