package dev.akkad.member.client;

/**
 * The part of a {@link MemberStatus} that every call needs, for its admission and its response's header.
 *
 * @param leaderId 0 = none known
 * @param restricted whether it is a learner without {@code --replica}, which refuses most calls
 */
public record BriefStatus(long clusterId, long memberId, long appliedTerm, long leaderId, boolean restricted) {}
