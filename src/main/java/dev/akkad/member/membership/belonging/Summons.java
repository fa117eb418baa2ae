package dev.akkad.member.membership.belonging;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A leader's word to whoever runs at the peer URL of the member that once founded its cluster alone.
 *
 * @param memberId the id of that founder
 * @param timeMillis when the leader's history began; 0 = before that was recorded
 * @param ageMillis the time since, by the leader's clock
 * @param peers the peer URLs of the other voters, by name
 */
public record Summons(long memberId, long history, long timeMillis, long ageMillis, Map<String, List<String>> peers) {
    public Summons {
        peers = new TreeMap<>(peers);
    }

    /** After a power cut a clock may be wrong or may jump, so either measure is enough. */
    public boolean isOlderThan(long otherTimeMillis, long otherAgeMillis) {
        return timeMillis < otherTimeMillis || ageMillis > otherAgeMillis;
    }

    /** What the leader signs. */
    public String claim() {
        return "summons " + memberId + " " + history + " " + peers;
    }
}
