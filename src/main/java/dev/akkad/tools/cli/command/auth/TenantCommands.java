package dev.akkad.tools.cli.command.auth;

import com.google.protobuf.ByteString;
import dev.akkad.base.ByteCounts;
import dev.akkad.base.input.SizeSuffixes;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.tenantpb.TenantAmounts;
import dev.akkad.machine.wire.pb.tenantpb.TenantChange;
import dev.akkad.machine.wire.pb.tenantpb.TenantList;
import dev.akkad.machine.wire.pb.tenantpb.TenantListRequest;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.TenantCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.print.GoJson;
import dev.akkad.tools.print.Prefixes;
import dev.akkad.tools.print.Table;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** tenant add, update, list, remove. */
public final class TenantCommands {
    // Both are defined by tenant.proto.
    private static final long UNLIMITED = Long.MAX_VALUE;
    private static final long UNCHANGED = -1;

    private static final TenantAmounts NO_BYTES =
            all(UNCHANGED).toBuilder().setBytes(0).build();

    private static final List<Flag> LIMITS = List.of(
            Flag.text("bytes", "", "limit on keys, values and their history, such as 400MiB, or none"),
            Flag.text("keys", "", "limit on the number of keys, or none"),
            Flag.text("leases", "", "limit on the leases of its user, or none; needs authentication"),
            Flag.bool("force", "accept that nothing compacts, or that all limits exceed the quota or the heap"));

    public static final Command<Session> TENANT = Command.group(
            "tenant",
            "Gives prefixes limits, so that no team can stop the others",
            List.of(
                    Command.<Session>of(
                                    "add",
                                    "<name> --prefix <prefix> [options]",
                                    "Adds a tenant, with its user and its role if authentication is on",
                                    TenantCommands::add,
                                    Flag.text("prefix", "", "what all its keys begin with"),
                                    Flag.bool("no-user", "only limit the prefix, and make no user or role"))
                            .with(LIMITS)
                            .examples(
                                    "tenant add payments --prefix /payments/ --bytes 400MiB --keys 100000",
                                    "repeating it is harmless"),
                    Command.<Session>of(
                                    "update",
                                    "<name> [options]",
                                    "Changes the limits that are given",
                                    TenantCommands::update)
                            .with(LIMITS)
                            .examples("tenant update payments --bytes 0", "stops its puts, but not its deletes"),
                    Command.<Session>of(
                                    "list",
                                    "[name]",
                                    "Shows what the tenants use, and their limits",
                                    TenantCommands::list)
                            .examples("tenant list", "a tenant sees only itself"),
                    Command.<Session>of(
                                    "remove",
                                    "<name> [options]",
                                    "Removes a tenant, with the user and the role that were made for it",
                                    TenantCommands::remove,
                                    Flag.bool("delete-keys", "delete all keys under its prefix too"))
                            .examples("tenant remove payments", "its keys stay")));

    private TenantCommands() {}

    private static void add(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "tenant add command requires the tenant's name as its argument");
        String name = session.word(0);
        ByteString prefix = Arguments.bytes(session.flags().text("prefix"));
        if (prefix.isEmpty()) {
            throw Failure.arguments("tenant add command requires --prefix");
        }
        // A repetition keeps the limits that it does not name, so that it works after an update too.
        TenantAmounts present = listOf(session, name).getTenantsList().stream()
                .map(TenantList.Row::getLimits)
                .findFirst()
                .orElse(all(UNLIMITED));
        TenantChange.Builder change = withLimits(session, present)
                .setPrefix(prefix)
                .setWantsUser(!session.flags().isSet("no-user"));
        TenantList before = change(session, change);
        TenantList.Row tenant = find(session, name);
        boolean isNew = before.getTenantsCount() == 0;
        session.println("Tenant " + name + (isNew ? " added" : " exists already"));
        if (!before.getPreventsDowngrade()) {
            session.println("This is the first tenant, so the cluster can no longer be downgraded to release 0.3.0.");
        }
        if (tenant.getHasUser() && (isNew || !before.getTenants(0).getHasUser())) {
            session.println("""
                    The new user %s may read and write its keys. Give it a certificate or a password:
                      akkadutl issue DIRECTORY %<s
                      akkadctl user passwd %<s""".formatted(name));
        } else if (!tenant.getHasUser() && change.getWantsUser()) {
            session.println("Authentication is off, so it has no user. Once it is on, repeat tenant add with only"
                    + " the name and --prefix, which keeps the limits.");
        }
        tenant.getWarningsList().forEach(session::println);
    }

    private static void update(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "tenant update command requires the tenant's name as its argument");
        if (Stream.of("bytes", "keys", "leases").noneMatch(session.flags()::isGiven)) {
            throw Failure.arguments("tenant update command requires --bytes, --keys or --leases");
        }
        change(session, withLimits(session, all(UNCHANGED)).setKind(TenantChange.Kind.UPDATE));
        session.println("Tenant " + session.word(0) + " updated");
        find(session, session.word(0)).getWarningsList().forEach(session::println);
    }

    private static void remove(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "tenant remove command requires the tenant's name as its argument");
        TenantList.Row tenant = find(session, session.word(0));
        boolean deletesKeys = session.flags().isSet("delete-keys");
        long deleted = 0;
        if (deletesKeys) {
            // This stops its writers, and fails for anybody but root before a key is gone.
            change(
                    session,
                    TenantChange.newBuilder().setKind(TenantChange.Kind.UPDATE).setLimits(NO_BYTES));
            deleted = deleteKeys(session, tenant);
        }
        change(session, TenantChange.newBuilder().setKind(TenantChange.Kind.REMOVE));
        session.println("Tenant " + tenant.getName() + " removed" + (tenant.getHasUser() ? ", with its user" : ""));
        session.println(
                deletesKeys
                        ? "Keys deleted: " + count(deleted)
                        : "Keys kept: " + count(tenant.getUsed().getKeys()));
    }

    private static long deleteKeys(Session session, TenantList.Row tenant) throws Failure, InterruptedException {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(tenant.getPrefix())
                .setRangeEnd(Prefixes.end(tenant.getPrefix()))
                .build();
        return session.call(KvCalls.DELETE, request).getDeleted();
    }

    private static TenantChange.Builder withLimits(Session session, TenantAmounts otherwise) throws Failure {
        return TenantChange.newBuilder()
                .setForce(session.flags().isSet("force"))
                .setLimits(TenantAmounts.newBuilder()
                        .setBytes(limit(session, "bytes", otherwise.getBytes()))
                        .setKeys(limit(session, "keys", otherwise.getKeys()))
                        .setLeases(limit(session, "leases", otherwise.getLeases())));
    }

    private static TenantAmounts all(long limit) {
        return TenantAmounts.newBuilder()
                .setBytes(limit)
                .setKeys(limit)
                .setLeases(limit)
                .build();
    }

    private static long limit(Session session, String flag, long otherwise) throws Failure {
        String text = session.flags().text(flag);
        if (!session.flags().isGiven(flag) || text.equals("none")) {
            return text.isEmpty() ? otherwise : UNLIMITED;
        }
        String number = SizeSuffixes.expanded(text);
        if (!number.matches("\\d{1,18}")) {
            String example = flag.equals("bytes") ? "a size such as 400MiB" : "a number";
            throw Failure.arguments("--%s=%s (expected: %s, or none)".formatted(flag, text, example));
        }
        return Long.parseLong(number);
    }

    /** Returns the list of this one tenant from before the change. */
    private static TenantList change(Session session, TenantChange.Builder change)
            throws Failure, InterruptedException {
        TenantList before = listOf(session, session.word(0));
        try {
            session.call(TenantCalls.CHANGE, change.setName(session.word(0)).build());
            return before;
        } catch (Failure e) {
            throw e.text().contains("would exceed")
                    ? e.withHint("akkadctl: nothing was changed. " + before.getClaims())
                    : e;
        }
    }

    private static TenantList listOf(Session session, String name) throws Failure, InterruptedException {
        return session.call(
                TenantCalls.LIST, TenantListRequest.newBuilder().setName(name).build());
    }

    private static TenantList.Row find(Session session, String name) throws Failure, InterruptedException {
        return listOf(session, name).getTenantsList().stream()
                .filter(tenant -> tenant.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> Failure.error("there is no tenant " + name + ", or you may not read its keys"));
    }

    private static void list(Session session) throws Failure, InterruptedException {
        if (session.words().size() > 1) {
            throw Failure.arguments("tenant list command takes at most a tenant's name");
        }
        TenantList list = session.words().isEmpty()
                ? listOf(session, "")
                : TenantList.newBuilder()
                        .addTenants(find(session, session.word(0)))
                        .build();
        if (session.flags().text("write-out").equals("json")) {
            session.println(GoJson.of(list));
            return;
        }
        List<List<String>> rows =
                list.getTenantsList().stream().map(TenantCommands::cells).toList();
        session.io().out().print(Table.text(List.of("name", "prefix", "bytes", "history", "keys", "leases"), rows));
        list.getTenantsList().forEach(tenant -> tenant.getWarningsList().forEach(session::println));
        if (!list.getClaims().isEmpty()) {
            session.println(list.getClaims());
        }
    }

    private static List<String> cells(TenantList.Row tenant) {
        TenantAmounts used = tenant.getUsed();
        TenantAmounts limits = tenant.getLimits();
        return List.of(
                tenant.getName(),
                Visible.line(Arguments.text(tenant.getPrefix())),
                share(used.getBytes(), limits.getBytes(), ByteCounts::text),
                ByteCounts.text(tenant.getHistoryBytes()),
                share(used.getKeys(), limits.getKeys(), TenantCommands::count),
                tenant.getHasUser() || limits.getLeases() != UNLIMITED
                        ? share(used.getLeases(), limits.getLeases(), TenantCommands::count)
                        : "-");
    }

    private static String share(long used, long limit, LongFunction<String> text) {
        return text.apply(used) + (limit == UNLIMITED ? "" : " of " + text.apply(limit));
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }
}
