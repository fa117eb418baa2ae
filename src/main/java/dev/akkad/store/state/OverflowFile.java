package dev.akkad.store.state;

import static dev.akkad.base.Checks.check;
import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.base.Bytes;
import dev.akkad.raft.Entry;
import dev.akkad.store.level.SpaceGuard;
import dev.akkad.store.records.LogOverflow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A {@link LogOverflow} in an unlinked file, whose space is freed on close or when the process dies.
 *
 * <pre>{@code
 * each entry: index 8 │ term 8 │ kind 1 │ length 4 │ data
 * }</pre>
 */
final class OverflowFile implements LogOverflow {
    private static final int HEADER_BYTES = 8 + 8 + 1 + 4;

    /** Entries that were appended together are read together. */
    private record Run(long offset, int bytes, long termBefore) {}

    private final RandomAccessFile file;
    private final SpaceGuard space;
    private final NavigableMap<Long, Run> runs = new TreeMap<>();
    private long end;
    private long next;

    private OverflowFile(RandomAccessFile file, SpaceGuard space) {
        this.file = file;
        this.space = space;
    }

    /** @param name a path that nothing else uses during this call */
    static synchronized OverflowFile open(Path name, SpaceGuard space) throws IOException {
        RandomAccessFile file = new RandomAccessFile(own(name).toFile(), "rw");
        try {
            Files.delete(own(name));
            return new OverflowFile(file, space);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public void append(long termBefore, List<Entry> entries) throws IOException {
        long first = entries.get(0).index();
        check(runs.isEmpty() || first == next, "overflow append at index %d (expected: %d)", first, next);
        int bytes = 0;
        for (Entry entry : entries) {
            bytes += HEADER_BYTES + entry.data().length();
        }
        space.checkSpare(end, bytes);
        ByteBuffer out = ByteBuffer.allocate(bytes);
        for (Entry entry : entries) {
            out.putLong(entry.index()).putLong(entry.term());
            out.put((byte) entry.kind().ordinal()).putInt(entry.data().length());
            out.put(
                    entry.data().unsafeBacking(),
                    entry.data().offset(),
                    entry.data().length());
        }
        file.seek(end);
        file.write(out.array());
        runs.put(first, new Run(end, bytes, termBefore));
        end += bytes;
        next = first + entries.size();
    }

    @Override
    public Part after(long index) throws IOException {
        Map.Entry<Long, Run> found = runs.floorEntry(index + 1);
        check(found != null && index < next, "overflow after %d (expected: before %d)", index, next);
        Run run = found.getValue();
        byte[] bytes = new byte[run.bytes()];
        file.seek(run.offset());
        file.readFully(bytes);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long termBefore = run.termBefore();
        List<Entry> entries = new ArrayList<>();
        while (in.hasRemaining()) {
            Entry entry = read(in);
            if (entry.index() > index) {
                entries.add(entry);
            } else {
                termBefore = entry.term();
            }
        }
        return new Part(termBefore, entries);
    }

    private static Entry read(ByteBuffer in) {
        long index = in.getLong();
        long term = in.getLong();
        Entry.Kind kind = Entry.Kind.values()[in.get()];
        byte[] data = new byte[in.getInt()];
        in.get(data);
        return new Entry(index, term, kind, Bytes.wrap(data));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
