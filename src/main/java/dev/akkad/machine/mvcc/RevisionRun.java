package dev.akkad.machine.mvcc;

import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;

/** Ascending revisions in a few bytes each: as the distance to the one before. */
final class RevisionRun implements RevisionCursor {
    /** The sub revision begins again from 0. */
    private static final int MAIN_STEP = 1;

    /** Ends a revision. It is one more than the distance, because a field of 0 is not written. */
    private static final int SUB_STEP = 2;

    private final ProtoReader steps;
    private Revision first = new Revision(0, 0);

    /** Empties a heap that has at least one revision. */
    RevisionRun(RevisionHeap revisions) {
        ProtoWriter out = new ProtoWriter(4 * revisions.size());
        for (Revision last = first; revisions.size() > 0; ) {
            Revision next = revisions.remove();
            out.varint(MAIN_STEP, next.main() - last.main());
            out.varint(SUB_STEP, 1 + next.sub() - (next.main() == last.main() ? last.sub() : 0));
            last = next;
        }
        this.steps = new ProtoReader(out.toBytes());
        advance();
    }

    @Override
    public Revision first() {
        return first;
    }

    @Override
    public boolean advance() {
        while (steps.next()) {
            if (steps.field() == SUB_STEP) {
                first = new Revision(first.main(), first.sub() + steps.varint() - 1);
                return true;
            }
            first = new Revision(first.main() + steps.varint(), 0);
        }
        return false;
    }
}
