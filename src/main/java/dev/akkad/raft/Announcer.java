package dev.akkad.raft;

/**
 * Lets a follower commit without waiting for the leader to hear of its write. The leader announces how far its own log
 * is durable. A follower that has the same entry on disk too is then a majority of three with the leader, and
 * commits it in {@code LogReceiver.commitAnnounced}.
 *
 * <p>An announcement cannot be withdrawn. From then on some follower may have committed that index, so every read of
 * this term must cover it, and waits until a follower has written it. If none does, the announcement is stuck, and
 * {@link LeaderReads} asks the followers how much they can have committed.
 */
final class Announcer {
    private static final int VOTERS = 3;

    private final Core core;
    private boolean isWanted;
    private long highest;

    /** Since when announced entries have waited without any commit. */
    private long waitingSinceTick;

    Announcer(Core core) {
        this.core = core;
    }

    /** Whether to announce decides only the speed. */
    void want(boolean wanted) {
        isWanted = wanted;
    }

    boolean isWanted() {
        return isWanted;
    }

    /** The highest index that was announced in this term, also after announcements have stopped. */
    long highest() {
        return highest;
    }

    /** What an append to that member announces, or 0. A learner's disk is no part of a majority. */
    long announcementFor(long member) {
        return highest > core.commit() && core.membership().isVoter(member) ? highest : 0;
    }

    /**
     * Announces what has become durable here.
     *
     * @param isReadyForChange whether an entry of this term is committed, so that all later ones are of this term too,
     *     and no change of the membership is open, after which entries would need another majority
     * @return whether the followers must be told
     */
    boolean advance(boolean isReadyForChange) {
        long durable = core.durability.index();
        boolean isNews = durable > Math.max(highest, core.commit());
        if (!isWanted || !isNews || !isReadyForChange || !isMajorityWithAnyVoter()) {
            return false;
        }
        if (highest <= core.commit()) {
            waitingSinceTick = core.ticks();
        }
        highest = durable;
        return true;
    }

    void onCommit() {
        waitingSinceTick = core.ticks();
    }

    /** Whether the followers seem not to store the announced entries, so that reads should not wait for them. */
    boolean isStuck() {
        return highest > core.commit() && core.ticks() - waitingSinceTick >= core.settings.electionTicks() / 2;
    }

    /** A removed leader's disk does not count. Two voters would qualify, but one slow disk would stall their reads. */
    boolean isMajorityWithAnyVoter() {
        Membership membership = core.membership();
        return membership.voters().size() == VOTERS && membership.isVoter(core.id());
    }
}
