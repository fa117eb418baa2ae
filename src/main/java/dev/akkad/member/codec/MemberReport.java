package dev.akkad.member.codec;

import java.util.List;

/**
 * What one member says about itself at one moment, for the page. Below 4 KiB, whatever the member holds.
 *
 * @param role a {@code RoleName} in lower case, {@code learner}, or {@code starting} until its state is whole
 * @param leader 0 = none known
 * @param durable the last index that its journal has synced
 * @param lastTerms the terms of its last entries, up to {@code lastIndex}
 * @param revision 0 while it is starting
 * @param syncMicros the 99th percentile of its journal's recent writes
 * @param mailbox the longest queue of any of its actors
 * @param heard the peers that answer its pings
 * @param stalls what held it up in the last minute; empty = nothing
 * @param pageUrl empty = it serves no page
 */
public record MemberReport(
        String role,
        long term,
        long leader,
        long committed,
        long applied,
        long durable,
        long lastIndex,
        List<Long> lastTerms,
        long revision,
        long sizeBytes,
        long quotaBytes,
        boolean diskFull,
        long syncMicros,
        long mailbox,
        long slowWatchers,
        List<Long> heard,
        String stalls,
        String pageUrl) {
    public static final String STARTING = "starting";
}
