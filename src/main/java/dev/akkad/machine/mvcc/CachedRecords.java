package dev.akkad.machine.mvcc;

import dev.akkad.base.Bytes;
import java.util.function.Consumer;

/**
 * Compares the records that an {@link IndexCache} was made from with those of the store. Up to the cache's revision,
 * each stored record must be listed with the same checksum. Listed ones may be missing: a compaction has removed them.
 */
final class CachedRecords {
    private final IndexCacheStorage.Reader in;
    private final Consumer<RevisionHead> heads;
    private final IndexCacheFormat.Header header;
    private final RevisionSet removed = new RevisionSet();
    private IndexCacheFormat.Records block;
    private int position;
    private long listed;
    private long lastMain;
    private long fingerprints;

    /** @param heads gets the stored records that leaves cannot express: deletes, bumps, and puts with a lease */
    CachedRecords(IndexCacheStorage.Reader in, RevisionStore store, Consumer<RevisionHead> heads) {
        this.in = in;
        this.heads = heads;
        this.header = IndexCacheFormat.Header.decode(in.next());
        readBlock();
        store.scanChecksums(0, header.revision() + 1, this::match);
        while (block.count() > 0) {
            skipRemoved();
        }
    }

    private void match(long main, long sub, boolean tombstone, int checksum, int length) {
        while (block.count() > 0 && (block.main(position) != main || block.sub(position) != sub)) {
            if (block.main(position) > main) {
                throw differs(main);
            }
            skipRemoved();
        }
        if (block.count() == 0 || block.checksum(position) != checksum) {
            throw differs(main);
        }
        lastMain = main;
        fingerprints += block.fingerprint(position);
        Bytes withoutValue = block.withoutValue(position);
        if (withoutValue != null) {
            heads.accept(new RevisionHead(new Revision(main, sub), tombstone, withoutValue, checksum, length));
        }
        advance();
    }

    private static IndexCacheException differs(long main) {
        return new IndexCacheException("it differs from the store at revision " + main);
    }

    private void skipRemoved() {
        if (removed.size() > header.keys() / 2) {
            throw new IndexCacheException("most of its keys have changed since");
        }
        removed.add(block.main(position), block.sub(position));
        advance();
    }

    private void advance() {
        if (++position == block.count()) {
            readBlock();
        }
    }

    private void readBlock() {
        block = new IndexCacheFormat.Records(in.next());
        listed += block.count();
        position = 0;
    }

    IndexCache.Extent extent() {
        return new IndexCache.Extent(header.revision(), listed);
    }

    RevisionSet removed() {
        return removed;
    }

    /** Of the listed records that are still stored; 0 = none. */
    long lastMain() {
        return lastMain;
    }

    /** The sum over the listed records that are still stored. */
    long fingerprints() {
        return fingerprints;
    }
}
