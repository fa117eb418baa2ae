package dev.akkad.machine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.MachineKit;
import dev.akkad.machine.RandomRequests;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hash of the state other than keys: equal on all members at one index, whatever their history. */
final class StateHashTest {
    private static final int STEPS = 1_000;

    private final MachineKit steady = new MachineKit();
    private final MachineKit other = new MachineKit();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void restartsChangeNothingAndThePastIsKept(long seed) {
        RandomRequests requests = new RandomRequests(seed);
        List<StateHash> seen = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            Request request = requests.next(steady.machine.revision());
            steady.apply(request);
            other.apply(request);
            if (step % 97 == 0) {
                other.restart();
            }
            seen.add(steady.machine.stateHash());
            assertThat(other.machine.stateHash()).isEqualTo(steady.machine.stateHash());
        }
        assertThat(seen)
                .allSatisfy(hash ->
                        assertThat(steady.machine.stateHashAt(hash.index())).isEqualTo(hash));
        assertThat(seen.stream().map(StateHash::hash).distinct().count()).isGreaterThan(10);
        assertThat(steady.machine.stateHashAt(STEPS + 1)).isNull();
        assertThat(other.machine.stateHashAt(1)).isNull();
    }

    @Test
    void everyKindOfRecordCounts() {
        for (Request change : List.of(
                new Request.LeaseGrant(7, 60),
                new AuthRequest.RoleAdd("r"),
                new Request.Alarm(Request.Alarm.Action.ACTIVATE, 9, Request.AlarmType.NOSPACE))) {
            long before = steady.machine.stateHash().hash();
            steady.done(change);
            assertThat(steady.machine.stateHash().hash()).as("%s", change).isNotEqualTo(before);
        }
        steady.done(new Request.Alarm(Request.Alarm.Action.DEACTIVATE, 9, Request.AlarmType.NOSPACE));
        long before = steady.machine.stateHash().hash();
        steady.done(new Request.LeaseRevoke(7));
        steady.done(new Request.LeaseGrant(7, 60));
        assertThat(steady.machine.stateHash().hash()).isEqualTo(before);
    }

    @Test
    void theNameOfAFounderCountsOnlyOnceItHasPublishedIt() {
        List<String> urls = List.of("http://127.0.0.1:2380");
        steady.machine.bootstrapMembers(List.of(new MemberRecord(9, "c", urls, List.of(), false)));
        other.machine.bootstrapMembers(List.of(new MemberRecord(9, "third", urls, List.of(), false)));
        assertThat(other.machine.stateHash()).isEqualTo(steady.machine.stateHash());

        steady.done(new Request.PublishMember(9, "c", urls));
        other.done(new Request.PublishMember(9, "third", urls));
        assertThat(other.machine.stateHash()).isNotEqualTo(steady.machine.stateHash());
    }
}
