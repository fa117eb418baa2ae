package dev.akkad.tools.cli.command.monitor;

import com.google.protobuf.ByteString;
import dev.akkad.base.Shell;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.clientspb.AuditChange;
import dev.akkad.machine.wire.pb.clientspb.AuditRequest;
import dev.akkad.machine.wire.pb.clientspb.AuditResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.tools.cli.command.cluster.MemberCommands;
import dev.akkad.tools.cli.command.keys.KeyRevisions;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs;
import dev.akkad.tools.client.Rpcs.ClientCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.AdviceCommands;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Colours;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** audit: who changed or deleted a key. Asks every member, because only the one that took a call has its line. */
public final class AuditCommand {
    private static final int LIMIT_MAX = 1000;
    /** A member may read a gigabyte. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofMinutes(2);

    public static final Command<Session> AUDIT = Command.<Session>of(
                    "audit",
                    "[options] <key>",
                    "Shows who changed or deleted a key, from the audit logs of all members",
                    AuditCommand::audit,
                    Flag.integer("limit", 5, "maximum number of changes, up to " + LIMIT_MAX))
            .examples("audit foo", "newest first; with -w json, the lines of the log");

    private final Session session;
    private final Map<Long, AuditResponse> responses = new HashMap<>();
    private final List<Client> answering = new ArrayList<>();
    private final Set<Long> reached = new HashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();

    /** @param history its {@code from} is {@link Long#MAX_VALUE} if the store has not answered */
    private record KeyState(boolean isAbsent, KeyRevisions history) {
        /** 0 = unknown. */
        long lastRevision() {
            return history.revisions().isEmpty() ? 0 : history.revisions().last();
        }
    }

    private AuditCommand(Session session) {
        this.session = session;
    }

    private static void audit(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "audit command needs one argument as key");
        long limit = session.flags().number("limit");
        if (limit < 1 || limit > LIMIT_MAX) {
            throw Failure.arguments("--limit must be between 1 and " + LIMIT_MAX);
        }
        new AuditCommand(session).run(session.bytes(0), limit);
    }

    private void run(ByteString key, long limit) throws Failure, InterruptedException {
        List<Member> members = MemberCommands.members(session, false).getMembersList();
        KeyState state = state(key);
        NavigableSet<Long> known = state.history().revisions();
        List<String> missing = askAll(
                members,
                AuditRequest.newBuilder()
                        .setKey(key)
                        .addAllRevisions(
                                known.descendingSet().stream().limit(limit).toList())
                        .setKnownFrom(
                                known.size() >= limit ? 0 : state.history().from())
                        .setLimit(limit)
                        .build());
        AuditTrail trail = new AuditTrail(
                responses.values().stream()
                        .flatMap(response -> response.getChangesList().stream())
                        .toList(),
                known);
        trail.settle(limit, this::countRevisions);
        boolean isJson = session.flags().text("write-out").equals("json");
        for (AuditChange change : trail.newestFirst(limit)) {
            if (isJson && trail.isUncertain(change)) {
                session.warn("revision " + change.getRevision() + " is uncertain" + trail.doubt(change));
            }
            session.println(isJson ? change.getLine() : text(change) + trail.doubt(change));
        }
        long revision = state.lastRevision();
        Optional<AuditChange> last = trail.last()
                .filter(change ->
                        revision > 0 ? change.getRevision() == revision : change.getDeletion() || !state.isAbsent());
        // Keys of a lease that has ended cannot be restored.
        if (!isJson
                && state.isAbsent()
                && last.isPresent()
                && last.get().getLease().isEmpty()
                && !trail.isUncertain(last.get())) {
            session.println("to restore it: "
                    + undoCommand(
                            key,
                            last.get().getRevision(),
                            revision > state.history().from()));
        }
        session.flush();
        if (!missing.isEmpty()) {
            problems.forEach(session::warn);
            throw Failure.error("no audit log from " + Visible.line(String.join(", ", missing)));
        }
        if (last.isEmpty()) {
            throw Failure.error("no audit log names the " + (state.isAbsent() ? "deletion" : "last change")
                    + " of this key" + (revision > 0 ? ", at revision " + revision : ""));
        }
    }

    /** {@code --yes} can be appended, unless the key needs {@code --} before it. */
    private String undoCommand(ByteString key, long revision, boolean isInHistory) throws Failure {
        List<String> arguments = new ArrayList<>(List.of("undo", "--exact", "--only-rev", Long.toString(revision)));
        if (!isInHistory) {
            arguments.addAll(List.of("--from", "BACKUP"));
        }

        boolean looksLikeFlag = key.startsWith(ByteString.copyFromUtf8("-"));
        List<String> words = new AdviceCommands(session).words(arguments);
        words.removeIf(word -> word.startsWith("--command-timeout=")); // here it limits the search
        return String.join(" ", words)
                + (looksLikeFlag ? " -- " : " ")
                + shellWord(key)
                + (looksLikeFlag ? " # --yes goes before --" : "");
    }

    private long countRevisions(long after, long before) throws Failure, InterruptedException {
        AuditRequest request = AuditRequest.newBuilder()
                .setCountAfter(after)
                .setCountBefore(before)
                .build();
        BitSet listed = new BitSet();
        for (Client member : answering) {
            try {
                BitSet own = BitSet.valueOf(member.call(ClientCalls.AUDIT, request, searchDeadline())
                        .getListedRevisions()
                        .toByteArray());
                if (listed.intersects(own)) {
                    return 0; // a restored cluster has repeated revisions, so some lines are of another history
                }
                listed.or(own);
            } catch (RpcException e) {
                session.warn("cannot count the revisions in a log: " + e.text());
            }
        }
        return listed.cardinality();
    }

    /** The logs can be read without a majority or over a limit, though the key cannot. */
    private KeyState state(ByteString key) throws InterruptedException {
        try {
            RangeResponse now = session.call(
                    Rpcs.KvCalls.RANGE,
                    RangeRequest.newBuilder().setKey(key).setKeysOnly(true).build());
            KeyRevisions history = KeyRevisions.ofChanges(session, key, searchDeadline());
            if (now.getKvsCount() == 0) {
                return new KeyState(true, history);
            }
            long written = now.getKvs(0).getModRevision();
            history.revisions().add(written);
            return new KeyState(false, new KeyRevisions(Math.min(history.from(), written), history.revisions()));
        } catch (Failure e) {
            session.warn("cannot check the logs against the key's history: " + e.text());
            return new KeyState(false, new KeyRevisions(Long.MAX_VALUE, new TreeSet<>()));
        }
    }

    private Deadline searchDeadline() throws Failure {
        return session.flags().isGiven("command-timeout") ? session.deadline() : Deadline.after(SEARCH_TIMEOUT);
    }

    /** Tries the endpoints first: advertised URLs may be unreachable from here. Returns who has not answered. */
    private List<String> askAll(List<Member> members, AuditRequest request) throws Failure, InterruptedException {
        for (Address address : session.client().settings().addresses()) {
            ask(address, request);
        }
        List<String> missing = new ArrayList<>();
        for (Member member : members) {
            for (String url : member.getClientURLsList()) {
                if (!reached.contains(member.getID())) {
                    ask(Address.parse(url), request);
                }
            }
            if (!responses.containsKey(member.getID()) && member.getClientURLsCount() > 0) {
                missing.add(member.getName());
            }
        }
        return missing;
    }

    private void ask(Address address, AuditRequest request) throws Failure, InterruptedException {
        Client client = session.at(address).reportingTo(warning -> {});
        try {
            // With the short deadline, so that a dead member does not take the long one.
            long id = client.call(Rpcs.MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance(), session.deadline())
                    .getHeader()
                    .getMemberId();
            if (reached.add(id)) {
                AuditResponse response = client.call(ClientCalls.AUDIT, request, searchDeadline());
                responses.put(id, response);
                answering.add(client);
                if (response.getDropped() > 0) {
                    session.warn(address.text() + " has dropped " + response.getDropped() + " lines");
                }
                if (response.getBehind()) {
                    session.warn(address.text() + " cannot write its newest lines");
                }
            }
        } catch (RpcException e) {
            problems.add(TopClientsView.problem(address, e));
        }
    }

    private String text(AuditChange change) {
        String revision = change.getRevision() == 0 ? "result unknown" : "revision " + change.getRevision();
        StringBuilder what = new StringBuilder(change.getMethod());
        if (!change.getLease().isEmpty()) {
            what.append(" (lease ").append(change.getLease()).append(')');
        }
        if (!change.getOp().isEmpty()) {
            what.append(": ").append(change.getOp());
        }
        if (!change.getKey().isEmpty()) {
            what.append(' ')
                    .append(
                            change.getEnd().isEmpty()
                                    ? change.getKey()
                                    : "[" + change.getKey() + ", " + change.getEnd() + ")");
        }
        if (change.getDeleted() > 0) {
            what.append(", ").append(change.getDeleted()).append(" deleted");
        }
        return new Colours(session.io()).bold(revision) + " by " + change.getClient()
                + (change.getRemote().isEmpty() ? "" : " from " + change.getRemote()) + " at " + change.getTime()
                + "\n  " + what;
    }

    private static String shellWord(ByteString key) {
        String text = Arguments.text(key);
        return Visible.line(text).equals(text) ? Shell.quote(text) : "$'" + GoText.hexEscapes(key.toByteArray()) + "'";
    }
}
