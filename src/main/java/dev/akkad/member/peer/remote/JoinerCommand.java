package dev.akkad.member.peer.remote;

import java.util.SortedMap;

/** Messages to {@link ClusterJoiner}. */
public sealed interface JoinerCommand {

    /**
     * @param leaderId 0 = none known
     * @param selfIsLeader true only once this member leads <em>and</em> has applied an entry of its own term; only then
     *     does the membership reflect every committed removal
     */
    record LeaderChanged(long leaderId, boolean selfIsLeader) implements JoinerCommand {}

    /** The membership as applied, voters and learners: member id to advertised peer URL. */
    record MembersChanged(SortedMap<Long, String> peerUrls) implements JoinerCommand {}

    /** Timers and other messages that are private to the actor. */
    non-sealed interface Internal extends JoinerCommand {}
}
