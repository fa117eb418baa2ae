package dev.akkad.member.system;

/** A dispatcher's task queue, run one task at a time in order. Earlier constants have priority. */
enum Lane {
    /** RaftMember, its peers, Artery and the sockets. Its tasks are short. */
    RAFT(false, 50),
    /** The state machine. Opening a store takes seconds. */
    KEYSPACE(true, 50),
    /** Artery's socket selector, which blocks while idle. It comes last, so that received data is processed first. */
    SELECTOR(true, 200);

    private final boolean mayTakeLong;
    private final long patienceMicros;

    Lane(boolean mayTakeLong, long patienceMicros) {
        this.mayTakeLong = mayTakeLong;
        this.patienceMicros = patienceMicros;
    }

    /** Whether a thread must wake another for the other waiting lanes before it runs a task of this one. */
    boolean mayTakeLong() {
        return mayTakeLong;
    }

    /** How long this lane waits for a busy thread; waking another takes about 50 microseconds. */
    long patienceNanos() {
        return 1_000 * patienceMicros;
    }
}
