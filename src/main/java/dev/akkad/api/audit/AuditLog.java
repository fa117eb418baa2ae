package dev.akkad.api.audit;

import com.google.protobuf.ByteString;
import dev.akkad.machine.Applied;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.pb.clientspb.AuditRequest;
import dev.akkad.machine.wire.pb.clientspb.AuditResponse;
import dev.akkad.member.client.Reply;
import dev.akkad.member.runtime.system.FreshThread;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The audit log of one member. Thread-safe. */
public final class AuditLog implements AutoCloseable {
    /** The client of what the cluster does by itself. Such a line has no {@code remote}. */
    private static final String CLUSTER = "(cluster)";
    /** Part of the two seconds allowed for shutdown. */
    private static final Duration CLOSE_LIMIT = Duration.ofMillis(500);

    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(2);

    private final AuditPolicy policy;
    private final AuditStorage storage;
    private final AuditWriter writer;
    private final Predicate<String> isUser;
    private final AtomicBoolean isSearching = new AtomicBoolean();

    /** Who makes a call. Asked on any thread. */
    public interface Caller {
        String client();

        /** The address with its port. */
        String remote();

        String method();

        /** The member has accepted its token. */
        default void onIdentified() {}
    }

    private AuditLog(AuditPolicy policy, AuditStorage storage, Predicate<String> isUser) {
        this.policy = policy;
        this.storage = storage;
        this.writer = new AuditWriter(storage);
        this.isUser = isUser;
    }

    /** @param isUser whether a user of this name exists */
    public static AuditLog start(AuditPolicy policy, AuditStorage storage, Predicate<String> isUser) {
        AuditLog log = new AuditLog(policy, storage, isUser);
        log.writer.start();
        return log;
    }

    AuditPolicy policy() {
        return policy;
    }

    void add(Caller caller, AuditFields fields) {
        writer.add(new AuditFields()
                .text("client", caller.client())
                .text("remote", caller.remote())
                .text("method", caller.method())
                .all(fields));
    }

    /** Records a login whose outcome goes to {@code reply}. An unknown name is left out: it may be a password. */
    public Reply<Outcome> login(Caller caller, String name, Reply<Outcome> reply) {
        AuditedReply audited = new AuditedReply(this, caller, false, policy.includesReads(), reply);
        if (isUser.test(name)) {
            audited.fields().text("user", name);
        }
        return audited;
    }

    /** Records the opening of a watch. @param refusal empty = it was opened */
    public void watch(Caller caller, KeyRange range, String refusal) {
        EtcdError denial = AuditResult.denialIn(refusal);
        if (denial != null || refusal.isEmpty()) {
            read(caller, range, denial);
        }
    }

    /**
     * Records a read that does not go through {@link AuditedMember}.
     *
     * @param range null = no keys
     * @param refusal null = none
     */
    public void read(Caller caller, @Nullable KeyRange range, @Nullable EtcdError refusal) {
        boolean isIncluded = policy.includesReads() && (range == null || !policy.skips(List.of(range)));
        if (isIncluded || refusal != null && AuditResult.isDenial(refusal)) {
            AuditFields fields = range == null ? new AuditFields() : new AuditFields().range(range);
            add(caller, refusal == null ? AuditResult.OK.addTo(fields) : AuditResult.refused(fields, refusal, false));
        }
    }

    /** Records an entry of the cluster's own: an expired lease, an automatic compaction or an alarm. */
    public void clusterChange(Request request, Applied applied) {
        boolean isExpiry = request instanceof Request.LeaseRevoke;
        boolean isAudited = isExpiry || request instanceof Request.Compact || request instanceof Request.Alarm;
        if (isAudited && AuditedMember.isChange(request) && applied.outcome() instanceof Outcome.Done) {
            AuditFields fields = new AuditFields()
                    .text("client", CLUSTER)
                    .text(
                            "method",
                            isExpiry ? "LeaseExpire" : request.getClass().getSimpleName());
            RequestFields.describe(fields, request);
            RequestFields.describe(fields, applied);
            writer.add(AuditResult.OK.addTo(fields));
        }
    }

    /** Records a change of the membership by autopilot or {@code --force-new-cluster}, under its method's name. */
    public void memberChange(MemberChange change) {
        String method = switch (change.kind()) {
            case ADD, ADD_LEARNER -> "MemberAdd";
            case PROMOTE -> "MemberPromote";
            case REMOVE -> "MemberRemove";
            case UPDATE -> "MemberUpdate";
        };
        AuditFields fields = new AuditFields().text("client", CLUSTER).text("method", method);
        RequestFields.describe(fields, change);
        writer.add(AuditResult.OK.addTo(fields));
    }

    /**
     * Reads the files on a thread of its own. Returns empty while another search runs.
     *
     * @param isWanted the search ends when it is false
     */
    public Optional<CompletionStage<AuditResponse>> search(AuditRequest request, BooleanSupplier isWanted) {
        if (!isSearching.compareAndSet(false, true)) {
            return Optional.empty();
        }
        return Optional.of(CompletableFuture.supplyAsync(
                () -> searchNow(request, isWanted), new FreshThread("akkad-audit-search")));
    }

    private AuditResponse searchNow(AuditRequest request, BooleanSupplier isWanted) {
        try {
            boolean isCurrent = writer.flush(FLUSH_LIMIT);
            if (request.getCountAfter() > 0) {
                RevisionCount count = new RevisionCount(request, isWanted);
                storage.read(count::read);
                return AuditResponse.newBuilder()
                        .setListedRevisions(ByteString.copyFrom(count.bits()))
                        .build();
            }
            AuditSearch search = new AuditSearch(request, isWanted);
            storage.read(search::read);
            return search.response().setBehind(!isCurrent).build();
        } catch (IOException | InterruptedException e) {
            throw new CompletionException(e);
        } finally {
            isSearching.set(false);
        }
    }

    /** Lines that found the queue full. */
    public long dropped() {
        return writer.dropped();
    }

    /** Whether the last write failed. */
    public boolean isFailing() {
        return writer.isFailing();
    }

    @Override
    public void close() {
        writer.close(CLOSE_LIMIT);
    }
}
