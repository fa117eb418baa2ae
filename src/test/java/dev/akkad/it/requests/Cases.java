package dev.akkad.it.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The data of the member, and for each method and each route of the console the request with the largest response. */
final class Cases {
    static final int LARGE = 1_000_000;

    private static final int LONG_NAMES = 40;
    private static final int LONG_NAME_BYTES = LARGE / LONG_NAMES;
    private static final int LEASES = 5000;
    private static final String BIG_KEYS =
            "'key': '%s', 'range_end': '%s'".formatted(base64("/large/"), base64("/large0"));
    private static final String LOCK = "{'name': '%s', 'lease': 2}".formatted(base64("l".repeat(100_000)));
    private static final String ELECTION = "{'name': '%s'}".formatted(base64("election"));
    private static final String VALUE = base64("v".repeat(LARGE));

    /**
     * @param request as JSON with single quotes, or the address of a route
     * @param bytes that one client gets at least. An endless response counts as answered after so many
     * @param mayWait whether the member may let a client wait for its first bytes while others hold the memory
     */
    record Case(String request, long bytes, boolean isEndless, boolean mayWait) {}

    static final Map<String, Case> METHODS = methods();
    static final Map<String, Case> ROUTES = routes();

    private Cases() {}

    private static Map<String, Case> methods() {
        Map<String, Case> all = new HashMap<>();
        String large = "{" + BIG_KEYS + "}";
        all.put("KV.Range", answer(large, 4L * LARGE));
        all.put("KV.RangeStream", answer(large, 4L * LARGE));
        all.put("KV.Txn", answer("{'success': [{'request_range': " + large + "}]}", 4L * LARGE));
        all.put(
                "KV.Put",
                answer("{'key': '%s', 'value': '%s', 'prev_kv': true}".formatted(base64("/put"), VALUE), LARGE));
        all.put("KV.DeleteRange", answer("{'key': '%s', 'prev_kv': true}".formatted(base64("/deleted")), LARGE));
        all.put(
                "Watch.Watch",
                new Case(
                        "{'create_request': {'key': '%s', 'start_revision': 2}}".formatted(base64("/large/0")),
                        LARGE,
                        true,
                        false));
        all.put("Lease.LeaseKeepAlive", new Case("{'ID': 1}", 10, true, false));
        all.put("Lease.LeaseTimeToLive", answer("{'ID': 1, 'keys': true}", LARGE));
        all.put("Lease.LeaseLeases", answer("{}", 4L * LEASES));
        all.put("Maintenance.Snapshot", answer("{}", 8L * LARGE));
        all.put("Auth.UserList", answer("{}", LARGE));
        all.put("Auth.RoleList", answer("{}", LARGE));
        all.put("Auth.UserGet", answer("{'name': 'user'}", LARGE));
        all.put("Auth.RoleGet", answer("{'role': 'role'}", LARGE));
        all.put("Lock.Lock", answer(LOCK, 100_000));
        all.put("Election.Campaign", answer(LOCK, 200_000));
        all.put("Election.Leader", answer(ELECTION, LARGE));
        all.put("Election.Observe", new Case(ELECTION, LARGE, true, true));
        all.put("Health.Watch", new Case("{}", 5, true, false));
        all.put("Tenants.List", answer("{}", 0));
        all.put("Usage.Prefixes", answer("{'separator': '%s', 'depth': 9, 'limit': 999}".formatted(base64("n")), 1000));
        all.put("Usage.LeaseOwners", answer("{'owner': '127.0.0.1'}", 4L * LEASES));
        // What these answer has a few fields, whatever is asked and whatever the member holds.
        String few = """
                KV.Compact Lease.LeaseGrant Lease.LeaseRevoke Lock.Unlock Election.Proclaim Election.Resign
                Cluster.MemberAdd Cluster.MemberRemove Cluster.MemberUpdate Cluster.MemberList Cluster.MemberPromote
                Maintenance.Alarm Maintenance.Status Maintenance.Defragment Maintenance.Hash Maintenance.HashKV
                Maintenance.MoveLeader Maintenance.Downgrade Auth.AuthEnable Auth.AuthDisable Auth.AuthStatus
                Auth.Authenticate Auth.UserAdd Auth.UserDelete Auth.UserChangePassword Auth.UserGrantRole
                Auth.UserRevokeRole Auth.RoleAdd Auth.RoleDelete Auth.RoleGrantPermission Auth.RoleRevokePermission
                Health.Check Health.List Clients.Top Clients.Audit Verdict.Get Verdict.ReportBackup Autopilot.Status
                Autopilot.Pause Autopilot.HandOver Standby.Status Standby.Change Tenants.Change""";
        Pattern.compile("\\s").splitAsStream(few).forEach(method -> all.put(method, answer("{}", 0)));
        return all;
    }

    private static Map<String, Case> routes() {
        Map<String, Case> all = new HashMap<>();
        String key = "?key=" + Base64.getUrlEncoder().encodeToString("/large/0".getBytes(UTF_8));
        String prefix = "?prefix=" + Base64.getUrlEncoder().encodeToString("/leased/".getBytes(UTF_8));
        all.put("GET /api/value", answer(key, 256 << 10));
        all.put("GET /api/download", answer(key, LARGE));
        all.put("GET /api/history", answer(key, 0));
        all.put("GET /api/folders", answer(prefix, 300_000));
        all.put("GET /api/size", answer(prefix, 0));
        all.put("GET /api/leases", answer("?search=" + prefix.substring(prefix.indexOf('=') + 1), 40_000));
        all.put("GET /api/follow", new Case(prefix, 10, true, false));
        all.put("GET /api/now", new Case("", 10, true, false));
        all.put("POST /api/lab/", answer("heal", 0));
        Stream.of("actors", "largest", "tenants", "owners", "clients", "watches", "lab")
                .forEach(name -> all.put("GET /api/" + name, answer("", 0)));
        Stream.of("login", "logout").forEach(name -> all.put("POST /api/" + name, answer("", 0)));
        return all;
    }

    private static Case answer(String request, long bytes) {
        return new Case(request, bytes, false, false);
    }

    /** @param post sends such JSON to a path of the gateway */
    static void fill(BiConsumer<String, String> post) {
        Stream.of("/large/0", "/large/1", "/large/2", "/large/3", "/put", "/deleted")
                .forEach(key -> post.accept("kv/put", "{'key': '%s', 'value': '%s'}".formatted(base64(key), VALUE)));
        for (int id = 1; id <= LEASES; id++) {
            post.accept("lease/grant", "{'TTL': 36000, 'ID': %d}".formatted(id));
        }
        post.accept("election/campaign", ELECTION.replace("}", ", 'lease': 3, 'value': '" + VALUE + "'}"));
        post.accept("auth/user/add", "{'name': 'user', 'options': {'no_password': true}}");
        post.accept("auth/role/add", "{'name': 'role'}");
        for (int i = 0; i < LONG_NAMES; i++) {
            String name = i + "n".repeat(LONG_NAME_BYTES);
            post.accept("kv/put", "{'key': '%s', 'lease': 1}".formatted(base64("/leased/" + name)));
            post.accept("auth/user/add", "{'name': '%s', 'options': {'no_password': true}}".formatted(name));
            post.accept("auth/role/add", "{'name': '%s'}".formatted(name));
            post.accept("auth/user/grant", "{'user': 'user', 'role': '%s'}".formatted(name));
            post.accept("auth/role/grant", "{'name': 'role', 'perm': {'key': '%s'}}".formatted(base64(name)));
        }
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
