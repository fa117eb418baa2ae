package dev.akkad.api.service;

import com.google.protobuf.ByteString;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.Compare;
import dev.akkad.machine.request.Request.RangeOptions;
import dev.akkad.machine.request.Request.RevisionFilter;
import dev.akkad.machine.request.Request.SortOrder;
import dev.akkad.machine.request.Request.SortTarget;
import dev.akkad.machine.wire.ByteStrings;
import java.util.List;

/**
 * The candidates for one lock or election. Each has a key {@code name/lease} (the lease in hex), called its seat; the
 * oldest seat holds the lock or leads. Client-side lock recipes use the same keys.
 *
 * @param keys all seats
 */
record CandidateQueue(KeyRange keys) {
    static final long LATEST = 0;

    private static final ByteString SEPARATOR = ByteString.copyFromUtf8("/");
    private static final ByteString AFTER_SEPARATOR = ByteString.copyFromUtf8("0");
    private static final int HEX = 16;

    static CandidateQueue named(ByteString name) {
        return new CandidateQueue(new KeyRange(
                ByteStrings.bytes(name.concat(SEPARATOR)), ByteStrings.bytes(name.concat(AFTER_SEPARATOR))));
    }

    Bytes seat(long lease) {
        ByteString prefix = ByteString.copyFrom(keys.key().unsafeArray());
        return ByteStrings.bytes(prefix.concat(ByteString.copyFromUtf8(Long.toString(lease, HEX))));
    }

    /** Creates the seat if absent. Returns the put or the existing seat, and the oldest seat. */
    Request.Txn take(Bytes seat, Bytes value, long lease) {
        Request.Range oldest = oldest(LATEST);
        return new Request.Txn(
                List.of(createdAt(seat, 0)), List.of(put(seat, value, lease), oldest), List.of(read(seat), oldest));
    }

    /** Applies {@code write} if the seat still has this {@code createRevision}, and then returns the oldest seat. */
    Request.Txn claim(Request.Put write, long createRevision) {
        return new Request.Txn(
                List.of(createdAt(write.key(), createRevision)), List.of(write, oldest(LATEST)), List.of());
    }

    /** Reads the newest seat older than {@code createRevision}, and the seat itself. */
    Request.Txn predecessor(Bytes seat, long createRevision) {
        RevisionFilter older = new RevisionFilter(0, 0, 0, createRevision - 1);
        RangeOptions youngest = new RangeOptions(1, SortOrder.DESCEND, SortTarget.CREATE, false, false, older);
        return new Request.Txn(
                List.of(), List.of(new Request.Range(keys, LATEST, false, youngest), read(seat)), List.of());
    }

    /** @param revision {@link #LATEST}, or a revision that this member has applied, which is read locally */
    Request.Range oldest(long revision) {
        RangeOptions first =
                new RangeOptions(1, SortOrder.ASCEND, SortTarget.CREATE, false, false, RevisionFilter.NONE);
        return new Request.Range(keys, revision, revision != LATEST, first);
    }

    /** Applies {@code change} only if the seat still has this {@code createRevision}. */
    static Request.Txn ifSeated(Bytes seat, long createRevision, Request.Op change) {
        return new Request.Txn(List.of(createdAt(seat, createRevision)), List.of(change), List.of());
    }

    static Request.Put put(Bytes seat, Bytes value, long lease) {
        return new Request.Put(seat, value, lease, false, false, false);
    }

    /** Raises the seat's mod revision, and keeps its value and its lease. */
    static Request.Put touch(Bytes seat) {
        return new Request.Put(seat, Bytes.EMPTY, 0, false, true, true);
    }

    static Request.Txn deleteIfUnchanged(Bytes seat, long modRevision) {
        Compare isUnchanged =
                new Compare(Compare.Result.EQUAL, Compare.Target.MOD, KeyRange.single(seat), modRevision, Bytes.EMPTY);
        return new Request.Txn(List.of(isUnchanged), List.of(delete(seat)), List.of());
    }

    static Request.DeleteRange delete(Bytes seat) {
        return new Request.DeleteRange(KeyRange.single(seat), false);
    }

    private static Request.Range read(Bytes seat) {
        return new Request.Range(KeyRange.single(seat), LATEST, false, RangeOptions.DEFAULT);
    }

    private static Compare createdAt(Bytes seat, long createRevision) {
        return new Compare(
                Compare.Result.EQUAL, Compare.Target.CREATE, KeyRange.single(seat), createRevision, Bytes.EMPTY);
    }
}
