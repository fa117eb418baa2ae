package dev.akkad.sim.world;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.workload.Requests;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.table.Row;
import java.util.List;
import java.util.Objects;

/** Changes a value in members' stores. No client reads its key, so only the hashes show it. */
public final class ChangedValues {
    static final String COUNTER = "values changed";

    private static final Revision FIRST = new Revision(2, 0);
    private static final String KEY = "unread";
    private static final String VALUE = "right";

    private final World world;
    private boolean hasSpread;

    public ChangedValues(World world) {
        this.world = world;
    }

    /** Must precede all other writes. */
    public void write(SimMember member) {
        Action put = Action.Write.put(KEY, VALUE);
        world.history().call(world.nextClientId(), member.answering(), put).unknown();
        world.clientNetwork().ask(member, new Question.Submit(Requests.of(put)), outcome -> {}, () -> {});
    }

    public boolean isStored() {
        return stored().size() == world.members().size();
    }

    public void change(SimMember member) {
        world.tally().count(COUNTER);
        member.crash();
        member.disk().restore(row(member.name()));
        member.pilot().volume().isDamaged = true;
        world.nemesis().restartLater(member);
        world.members().forEach(each -> each.mayEnd(ExitReason.REFUSED)); // a tie in the initial check
    }

    /** Whether a snapshot has copied a wrong value. A tie is then left to the operator. */
    public boolean hasSpread() {
        watch();
        return hasSpread;
    }

    /** Call often: the original may be overwritten after it was copied. */
    public void watch() {
        List<Row> wrong = wrong();
        hasSpread |= wrong.stream().distinct().count() < wrong.size();
    }

    /** Whether the disk holds a changed value, or a copy of one. */
    static boolean isWrong(Disk disk) {
        Row row = disk.row(FIRST);
        return row != null
                && !row.equals(row(VALUE))
                && KeyValueCodec.decode(row.value()).key().utf8().equals(KEY);
    }

    public boolean areRight() {
        return wrong().isEmpty();
    }

    private List<Row> wrong() {
        return world.tally().of(COUNTER) == 0
                ? List.of()
                : stored().stream().filter(row -> !row.equals(row(VALUE))).toList();
    }

    private List<Row> stored() {
        return world.members().stream()
                .map(member -> member.disk().row(FIRST))
                .filter(Objects::nonNull)
                .toList();
    }

    private static Row row(String value) {
        KeyValue kv = new KeyValue(Bytes.utf8(KEY), FIRST.main(), FIRST.main(), 1, Bytes.utf8(value), 0);
        return new Row(FIRST, false, KeyValueCodec.encode(kv));
    }
}
