package dev.akkad.member.consensus.witness;

import dev.akkad.raft.WitnessState;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The names of a witness's objects at one moment. Those of other programs are ignored. */
public record Listing(Set<String> names) {
    static final long FENCE = Long.MAX_VALUE;

    private static final Pattern MARKER = Pattern.compile("[0-9a-f]{16}/0-marker");
    private static final Pattern CLAIM = Pattern.compile("[0-9a-f]{16}/\\d{1,18}");
    private static final int FOLDER_LENGTH = 16;

    /** What a listing says of a pairing. */
    public enum Standing {
        CURRENT,
        /** The witness may have lost claims too. */
        UNMARKED,
        /** A later pairing was claimed, so this member's disk is outdated. */
        SUPERSEDED,
        FENCED
    }

    static String folder(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    static String marker(long id) {
        return folder(id) + "/0-marker";
    }

    static String claim(long id, long pairingIndex) {
        return folder(id) + "/" + pairingIndex;
    }

    /** Not in the claim itself, which release 0.3.0 must be able to read. */
    static String nonce(WitnessState pairing, long member) {
        return claim(pairing.id(), pairing.pairingIndex()) + "-by-" + Long.toHexString(member);
    }

    static String token(long id, long value) {
        return folder(id) + "/token-" + Long.toHexString(value);
    }

    static String probe(long id, int number) {
        return folder(id) + "/probe-" + number;
    }

    public Standing standing(WitnessState pairing) {
        if (isFenced(pairing.id())) {
            return Standing.FENCED;
        } else if (lastClaim(pairing.id()) > pairing.pairingIndex()) {
            return Standing.SUPERSEDED;
        }
        return hasMarker(pairing.id()) ? Standing.CURRENT : Standing.UNMARKED;
    }

    public boolean hasMarker(long id) {
        return names.contains(marker(id));
    }

    public boolean hasClaim(WitnessState pairing) {
        return names.contains(claim(pairing.id(), pairing.pairingIndex()));
    }

    /** The ids under which a member could take over. */
    public List<Long> unfencedIds() {
        return ids().stream().filter(id -> !isFenced(id)).toList();
    }

    List<Long> ids() {
        return names.stream()
                .filter(MARKER.asMatchPredicate())
                .map(name -> HexFormat.fromHexDigitsToLong(name, 0, FOLDER_LENGTH))
                .sorted()
                .toList();
    }

    boolean isFenced(long id) {
        return names.contains(claim(id, FENCE));
    }

    /** 0 = none. */
    long lastClaim(long id) {
        return names.stream()
                .filter(name ->
                        name.startsWith(folder(id)) && CLAIM.matcher(name).matches())
                .mapToLong(name -> Long.parseLong(name.substring(FOLDER_LENGTH + 1)))
                .reduce(0, Math::max);
    }
}
