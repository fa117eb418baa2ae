package dev.akkad.member.codec;

import dev.akkad.base.LaterField;
import java.util.List;

/**
 * What one member says about itself at one moment. Below 4 KiB, whatever the member holds.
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
 * @param version akkad's; empty = an older release, which sends none of the following fields either
 * @param priority {@code --leader-priority}
 * @param replica whether it is a learner with {@code --replica}
 * @param lag entries that it knows to be committed and has not applied
 * @param readsPerSecond the mean since its previous report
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
        String pageUrl,
        @LaterField String version,
        @LaterField int priority,
        @LaterField boolean replica,
        @LaterField long lag,
        @LaterField long readsPerSecond,
        @LaterField long watchers) {
    public static final String STARTING = "starting";
}
