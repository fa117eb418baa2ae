package dev.akkad.member.client.auth;

import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.AuthChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The simple tokens that this member knows, from the log or from a leader's snapshot. Each expires a while after its
 * last use on this member; they are kept outside the machine because they need a clock. Any thread may use them; only
 * the applying thread changes them, in log order.
 */
public final class SimpleTokens {
    /** Limit for the tokens and user names sent with a snapshot. Owners of older tokens must log in again. */
    private static final int SENT_CHARS_MAX = 256 * 1024;

    /** When there are too many, one in so many expires, so that they are not sorted for each login. */
    private static final int EXPIRED_AT_ONCE = 8;

    /** A token in its map. */
    private static final int TOKEN_BYTES = 200;

    private final long ttlMillis;
    private final LongSupplier clockMillis;
    private final Map<String, Holder> holders = new ConcurrentHashMap<>();
    private HeapPool heap = new HeapPool(HeapPlan.UNLIMITED);
    private long countedBytes;
    private long sweptAtMillis;
    private volatile Map<Long, List<AuthChange.TokenIssued>> ofSnapshot = Map.of();

    private static final class Holder {
        private final String user;
        private volatile long usedAtMillis;

        Holder(String user, long usedAtMillis) {
            this.user = user;
            this.usedAtMillis = usedAtMillis;
        }
    }

    /** @param clockMillis monotonic */
    public SimpleTokens(long ttlSeconds, LongSupplier clockMillis) {
        this.ttlMillis = ttlSeconds > Long.MAX_VALUE / 2000 ? Long.MAX_VALUE / 2 : ttlSeconds * 1000;
        this.clockMillis = clockMillis;
        this.sweptAtMillis = clockMillis.getAsLong();
    }

    /** Call before the first token is issued. */
    public void countIn(HeapPool pool) {
        heap = pool;
    }

    /** Renews a token and returns its user; null if it is unknown or expired. */
    public @Nullable String use(String token) {
        Holder holder = holders.get(token);
        long now = clockMillis.getAsLong();
        if (holder == null || isExpired(holder, now)) {
            return null;
        }
        holder.usedAtMillis = now;
        return holder.user;
    }

    public void apply(AuthChange change) {
        if (change instanceof AuthChange.TokenIssued issued) {
            long now = clockMillis.getAsLong();
            sweep(now);
            holders.put(issued.token(), new Holder(issued.user(), now));
        } else if (change instanceof AuthChange.TokensRevoked revoked) {
            holders.values().removeIf(holder -> holder.user.equals(revoked.user()));
        } else if (change instanceof AuthChange.AllTokensRevoked) {
            holders.clear();
        }
        count();
    }

    private void count() {
        long tokensMax = heap.plan().tokenBytes(heap.dataBytes()) / TOKEN_BYTES;
        if (holders.size() > tokensMax) {
            expireEarly(holders.size() - tokensMax + tokensMax / EXPIRED_AT_ONCE);
        }
        long bytes = (long) TOKEN_BYTES * holders.size();
        heap.add(Budget.LOGINS, bytes - countedBytes);
        countedBytes = bytes;
    }

    /**
     * A client that logs in for each call leaves its tokens behind. So the users with the most tokens lose those that
     * were used least recently, until all have equally many. A client whose token has expired logs in again.
     */
    private void expireEarly(long count) {
        record Token(String text, String user, long usedAtMillis) {}
        record Ranked(String text, int newerOfUser) {}
        Map<String, Integer> seen = new HashMap<>();
        List<Ranked> ranked = new ArrayList<>();
        holders.entrySet().stream()
                .map(entry -> new Token(entry.getKey(), entry.getValue().user, entry.getValue().usedAtMillis))
                .sorted(Comparator.comparingLong(Token::usedAtMillis).reversed())
                .forEachOrdered(
                        token -> ranked.add(new Ranked(token.text(), seen.merge(token.user(), 1, Integer::sum))));
        ranked.sort(Comparator.comparingInt(Ranked::newerOfUser));
        ranked.subList((int) Math.max(0, ranked.size() - count), ranked.size())
                .forEach(token -> holders.remove(token.text()));
    }

    /** The valid tokens that entries up to {@code index} issued, newest first. */
    public List<AuthChange.TokenIssued> issuedUpTo(long index) {
        long now = clockMillis.getAsLong();
        SortedMap<Long, AuthChange.TokenIssued> byIndex = new TreeMap<>(Comparator.reverseOrder());
        holders.forEach((token, holder) -> {
            if (!isExpired(holder, now)) {
                byIndex.put(Identities.index(token), new AuthChange.TokenIssued(token, holder.user));
            }
        });
        List<AuthChange.TokenIssued> issued = new ArrayList<>();
        long chars = 0;
        for (AuthChange.TokenIssued next : byIndex.tailMap(index).values()) {
            chars += next.token().length() + next.user().length();
            if (chars <= SENT_CHARS_MAX) {
                issued.add(next);
            }
        }
        return issued;
    }

    /** Keeps the tokens that came with a snapshot. They take effect only if that snapshot is installed. */
    public void cameWithSnapshot(long index, List<AuthChange.TokenIssued> tokens) {
        ofSnapshot = Map.of(index, tokens);
    }

    /** The machine has skipped the entries up to {@code index}, which may have revoked any token. */
    public void skipTo(long index) {
        holders.clear();
        ofSnapshot.getOrDefault(index, List.of()).forEach(this::apply);
        ofSnapshot = Map.of();
        count();
    }

    int size() {
        return holders.size();
    }

    private boolean isExpired(Holder holder, long now) {
        return now - holder.usedAtMillis >= ttlMillis;
    }

    /** Frees expired tokens. Runs at a login, at most once a second. */
    private void sweep(long now) {
        if (now - sweptAtMillis >= Math.min(ttlMillis, 1000)) {
            sweptAtMillis = now;
            holders.values().removeIf(holder -> isExpired(holder, now));
        }
    }
}
