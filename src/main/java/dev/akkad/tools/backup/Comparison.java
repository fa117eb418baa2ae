package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.store.level.Checksums;
import dev.akkad.tools.backup.encryption.Recipients;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.List;

/**
 * Compares a cluster's revisions, one after the other, with those of a stored object. A program without the private key
 * has only the fingerprints of an encrypted one, and so learns of a difference at its last revision.
 */
public abstract sealed class Comparison {
    private final Header header;
    long next;

    private Comparison(Header header, long first) {
        this.header = header;
        this.next = first;
    }

    static Comparison ofChanges(Header header, List<Change> changes) {
        return new OfChanges(header, changes);
    }

    static Comparison ofFingerprints(Header header, long first, Recipients recipients) {
        return new OfFingerprints(header, first, recipients);
    }

    /** Adds the fingerprints of the changes to their header. */
    static Header.Builder fingerprinted(Header.Builder header, List<Change> changes, Recipients recipients) {
        List<Event> last = changes.get(changes.size() - 1).getEventsList();
        MessageDigest all = Checksums.sha256();
        changes.forEach(change -> update(all, change.getEventsList()));
        return header.addAllFingerprints(recipients.fingerprints(all.digest()))
                .addAllLastFingerprints(
                        last.isEmpty()
                                ? List.of()
                                : recipients.fingerprints(
                                        update(Checksums.sha256(), last).digest()));
    }

    private static MessageDigest update(MessageDigest digest, List<Event> events) {
        try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            for (Event event : events) {
                event.writeDelimitedTo(out);
            }
            return digest;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Header header() {
        return header;
    }

    public boolean isDone() {
        return next > header.getRevision();
    }

    /** False for the start of a store that was empty, or compacted at that revision. */
    public abstract boolean hasEvents();

    /** Skips the revisions before this one, or more, but not the last; returns the revision to compare next. */
    public abstract long skipTo(long revision);

    /** Takes the events of the next revision; false if the object is of another history. */
    public abstract boolean accepts(List<Event> events);

    private static final class OfChanges extends Comparison {
        private final List<Change> changes;

        OfChanges(Header header, List<Change> changes) {
            super(header, changes.get(0).getRevision());
            this.changes = changes;
        }

        @Override
        public boolean hasEvents() {
            return changes.get(changes.size() - 1).getEventsCount() > 0;
        }

        @Override
        public long skipTo(long revision) {
            next = Math.max(next, Math.min(revision, header().getRevision()));
            return next;
        }

        @Override
        public boolean accepts(List<Event> events) {
            return changes.get((int) (next++ - changes.get(0).getRevision()))
                    .getEventsList()
                    .equals(events);
        }
    }

    private static final class OfFingerprints extends Comparison {
        private final Recipients recipients;
        private final MessageDigest digest = Checksums.sha256();
        private List<Long> expected;

        OfFingerprints(Header header, long first, Recipients recipients) {
            super(header, first);
            this.recipients = recipients;
            this.expected = header.getFingerprintsList();
        }

        @Override
        public boolean hasEvents() {
            return header().getLastFingerprintsCount() > 0;
        }

        @Override
        public long skipTo(long revision) {
            if (revision > next) {
                next = header().getRevision();
                expected = header().getLastFingerprintsList();
            }
            return next;
        }

        @Override
        public boolean accepts(List<Event> events) {
            update(digest, events);
            next++;
            return !isDone() || !Collections.disjoint(expected, recipients.fingerprints(digest.digest()));
        }
    }
}
