package dev.akkad.machine.browse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.lease.Leases;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyVersion;
import dev.akkad.machine.mvcc.Keyspace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds leases, and the locks and elections that their keys take part in. Any thread may use it. */
public final class LeaseBrowser {
    /**
     * @param ids of the leases that match, ascending
     * @param queues the prefixes of their locks and elections
     * @param isPartial whether the search stopped at its limit
     */
    public record Found(Set<Long> ids, Set<Bytes> queues, boolean isPartial) {}

    private static final Comparator<Leases.Owner> LARGEST_FIRST =
            Comparator.comparingLong(Leases.Owner::leases).reversed().thenComparing(Leases.Owner::name);

    private final Keyspace keyspace;
    private final Leases leases;

    LeaseBrowser(Keyspace keyspace, Leases leases) {
        this.keyspace = keyspace;
        this.leases = leases;
    }

    public @Nullable Lease lease(long id) {
        return leases.find(id);
    }

    /** Is empty for a lease without an owner. */
    public String ownerOf(long id) {
        return leases.ownerOf(id);
    }

    public long count() {
        return leases.size();
    }

    /** Lists those with the most leases first. */
    public List<Leases.Owner> largestOwners(int limit) {
        return leases.owners().stream().sorted(LARGEST_FIRST).limit(limit).toList();
    }

    public Optional<Leases.Owner> largestOwner() {
        return leases.owners().stream().min(LARGEST_FIRST);
    }

    /** Lists the ids of one owner's leases that are not below {@code first}, ascending. It may visit all leases. */
    public List<Long> heldBy(String owner, long first, int limit) {
        return leases.idsView().tailSet(first).stream()
                .filter(id -> leases.ownerOf(id).equals(owner))
                .limit(limit)
                .toList();
    }

    /** A live view. */
    public Collection<Bytes> keys(long id) {
        return leases.keys(id);
    }

    /** Some of a lease's keys: those with {@code text} among the first {@code visitsMax}, or else any. */
    public List<Bytes> keys(long id, Bytes text, int limit, int visitsMax) {
        String wanted = latin1(text);
        List<Bytes> matches = keys(id).stream()
                .limit(visitsMax)
                .filter(key -> latin1(key).contains(wanted))
                .limit(limit)
                .toList();
        return matches.isEmpty() ? keys(id).stream().limit(limit).toList() : matches;
    }

    /**
     * The lease with this id, hexadecimal or decimal, or else those with {@code text} in their hexadecimal id or a key.
     *
     * @param visitsMax how many leases and keys to look at
     */
    public Found search(Bytes text, int visitsMax) {
        String wanted = latin1(text);
        Set<Long> named = withId(wanted);
        Set<Long> candidates = named.isEmpty() ? leases.idsView() : named;
        Found found = scan(candidates, named.isEmpty() ? wanted : "", visitsMax);
        return wanted.isEmpty() ? new Found(candidates, found.queues(), found.isPartial()) : found;
    }

    private Set<Long> withId(String text) {
        Set<Long> ids = new TreeSet<>();
        if (text.matches("\\p{XDigit}{1,16}")) {
            ids.add(Long.parseUnsignedLong(text, 16));
        }
        if (text.matches("\\d{1,19}")) {
            ids.add(Long.parseUnsignedLong(text));
        }
        ids.retainAll(leases.idsView());
        return ids;
    }

    private Found scan(Set<Long> candidates, String wanted, int visitsMax) {
        Set<Long> ids = new LinkedHashSet<>();
        Set<Bytes> queues = new TreeSet<>();
        int visits = 0;
        for (long id : candidates) {
            String hex = Long.toHexString(id);
            String suffix = "/" + hex;
            if (hex.contains(wanted)) {
                ids.add(id);
            }
            for (Iterator<Bytes> keys = keys(id).iterator(); ++visits <= visitsMax && keys.hasNext(); ) {
                Bytes key = keys.next();
                String name = latin1(key);
                if (name.contains(wanted)) {
                    ids.add(id);
                    if (name.endsWith(suffix)) {
                        queues.add(Bytes.wrap(Arrays.copyOf(key.unsafeArray(), key.length() - hex.length())));
                    }
                }
            }
            if (visits > visitsMax) {
                break;
            }
        }
        return new Found(ids, queues, visits > visitsMax);
    }

    private static String latin1(Bytes bytes) {
        return new String(bytes.unsafeArray(), ISO_8859_1);
    }

    /** The keys of a lock or an election, the holder first; null if they exceed {@code visitsMax}. */
    public @Nullable List<KeyVersion> candidates(Bytes prefix, int visitsMax) {
        List<KeyVersion> found = new ArrayList<>();
        keyspace.visit(KeyRange.prefixed(prefix), keyspace.revision(), version -> {
            found.add(version);
            return found.size() <= visitsMax;
        });
        found.sort(Comparator.comparingLong(KeyVersion::createRevision));
        return found.size() > visitsMax ? null : found;
    }

    /** What a candidate of an election proposes; a lock's keys are empty. */
    public Bytes proposal(KeyVersion candidate) {
        KeyValue kv = keyspace.load(candidate);
        return kv == null ? Bytes.EMPTY : kv.value();
    }
}
