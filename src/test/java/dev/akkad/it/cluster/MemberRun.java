package dev.akkad.it.cluster;

import java.time.Duration;

/** One incarnation of a member, from its start to its end, in either {@link Form}. */
interface MemberRun {
    boolean isAlive();

    /** As SIGTERM; returns at once. */
    void terminate();

    /** As SIGKILL; returns at once. */
    void kill();

    /** Whether it has ended, and released its ports and its directory, within the limit. */
    boolean ends(Duration limit);

    /** Only after its end. */
    int exitCode();
}
