package dev.akkad.base.heap;

import java.util.List;
import java.util.Locale;

/** A named part of the {@link HeapPool}. {@link HeapPlan} gives each its minimum and its maximum. */
public enum Budget {
    CONNECTIONS("connections"),
    /** Open calls that have no budget of their own, and the reads that wait in the member. */
    CALLS("waiting calls"),
    /** Keep-alive streams and lease requests, on which clients' sessions depend. */
    KEEP_ALIVES("keep-alives"),
    /** Deletes and revocations, which release locks and make room. */
    DELETES("deletes and revocations"),
    /** Logins that wait, and the tokens that they have got. */
    LOGINS("logins"),
    /** Requests that have arrived in part, or wait for a limit of their client. */
    ARRIVING("arriving requests"),
    /** Requests above the default size, until their calls end. */
    LARGE_REQUESTS("large requests"),
    /** The entries of unanswered writes, which take the place of their requests. */
    WRITES("waiting writes"),
    /** From when a reader loads a value until the client has received it. */
    RESPONSES("unread responses"),
    /** Calls that wait without end: for a lock, or for the changes of an election or of the member's health. */
    WAITERS("calls that wait for locks and elections"),
    /** Open watches and their streams. */
    WATCHES("watches"),
    /** Events on their way to watchers. */
    EVENTS("unread events"),
    /** Watch responses that are encoded and not yet sent. */
    WATCH_RESPONSES("unread watch responses"),
    /** The buffers of downloads, and the indexes of the old tables that they pin. */
    SNAPSHOTS("snapshot downloads"),
    /** Raft's log and the changes that are not yet stored. It is counted, and never refused. */
    LOG("the log");

    public static final List<Budget> ALL = List.of(values());

    private final String text;

    Budget(String text) {
        this.text = text;
    }

    /** For a sentence. */
    public String text() {
        return text;
    }

    /** For a metric. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
