package dev.akkad.member.membership.belonging;

import dev.akkad.member.runtime.settings.AutopilotSettings;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a {@code Joiner} asks each peer, in every round.
 *
 * @param token as in {@code AutopilotSettings}
 * @param clusterId the one that its flags would found
 * @param nonce the identity of the disk that it will fill: random, and known to no other process; 0 = it only wants to
 *     know who answers
 * @param lostId the member that its files belong to; 0 = none
 * @param to the peer URLs of the addressee
 * @param signature of {@link #claim} with the shared secret; empty = it has none
 * @param summons from a leader, which asks nothing
 * @param backupMember its {@code --backup-member}; empty = none
 */
public record JoinRequest(
        String name,
        List<String> peerUrls,
        long token,
        long clusterId,
        long nonce,
        long lostId,
        List<String> to,
        Disk disk,
        String signature,
        @Nullable Summons summons,
        String backupMember) {
    /** Why the asker has no usable data. */
    public enum State {
        /** No sign that a cluster has run. */
        MAY_FOUND,
        EMPTY,
        DAMAGED,
        /** Its files are sound, but their member was removed. */
        REMOVED,
        /** It founded a cluster alone, and has given way to an older one. */
        SUPERSEDED
    }

    /**
     * @param history of its files; 0 = none, or not known
     * @param spareBytes the room for a copy of the data
     * @param blocked whether it has files to set aside, and earlier ones are in the way
     */
    public record Disk(State state, long history, long spareBytes, boolean blocked) {
        static final Disk UNKNOWN = new Disk(State.EMPTY, 0, Long.MAX_VALUE, false);

        public Disk {
            Objects.requireNonNull(state);
        }
    }

    public JoinRequest {
        Objects.requireNonNull(name);
        peerUrls = peerUrls.stream().sorted().toList();
        to = List.copyOf(to);
        Objects.requireNonNull(disk);
        Objects.requireNonNull(signature);
        Objects.requireNonNull(backupMember);
    }

    /** Whoever hears its signature cannot join with it. */
    public static JoinRequest summoning(String name, AutopilotSettings settings, List<String> to, Summons summons) {
        String signature =
                settings.secret().map(secret -> secret.sign(summons.claim())).orElse("");
        return new JoinRequest(name, settings.peerUrls(), 0, 0, 0, 0, to, Disk.UNKNOWN, signature, summons, "");
    }

    /** Asks only who runs at {@code to}. */
    public static JoinRequest probe(String name, AutopilotSettings settings, List<String> to) {
        return new JoinRequest(name, settings.peerUrls(), 0, 0, 0, 0, to, Disk.UNKNOWN, "", null, "");
    }

    /** See {@link #tokenFor}. */
    public boolean hasToken(long own) {
        return token == tokenFor(disk.state(), own);
    }

    /** A removed member sends its token inverted, which the leaders of 0.3.0 expect. */
    public static long tokenFor(State state, long token) {
        return state == State.REMOVED ? ~token : token;
    }

    /** Whether a member with these peer URLs may answer. */
    public boolean isFor(List<String> urls) {
        return !Collections.disjoint(to, urls);
    }

    /** A signature holds for one process at one address, so it is of no use to whoever else hears it. */
    public String claim() {
        return claim(name, peerUrls, nonce);
    }

    public static String claim(String name, List<String> peerUrls, long nonce) {
        return nonce + " " + peerUrls.stream().sorted().toList() + " " + name;
    }
}
