package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Etcdctl;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An operator's session with users and roles, run against akkad and etcd: the output must be identical. */
@Timeout(value = 240, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Api
final class AuthIT {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private static Path directory;

    private static ClusterMember akkad;
    private static ClusterMember etcd;

    @BeforeAll
    static void startBoth() {
        akkad = TestCluster.single(Program.AKKAD, "--bcrypt-cost=4");
        etcd = TestCluster.single(Program.ETCD, "--bcrypt-cost=4");
    }

    /** Runs one line on both; words are separated by single blanks, {@code ''} is an empty one. */
    private static void same(String line) {
        same("", line);
    }

    private static void same(String stdin, String line) {
        String judged = shown(run(etcd, stdin, line));
        String ours = shown(run(akkad, stdin, line));
        assertThat(ours).as("%s", line).isEqualTo(judged);
    }

    private static Shell.Result run(ClusterMember member, String stdin, String line) {
        List<String> command = new ArrayList<>(new Etcdctl(member.endpoint()).command());
        for (String word : line.split(" ", -1)) {
            command.add(word.equals("''") ? "" : word);
        }
        return Shell.run(LIMIT, Map.of(), command, stdin);
    }

    private static String shown(Shell.Result result) {
        String errors =
                result.stderr().lines().filter(line -> !line.startsWith("{")).collect(Collectors.joining("\n"));
        return ("exit " + result.exit() + "\n" + result.stdout() + "\n" + errors)
                .replaceAll("127\\.0\\.0\\.1:\\d+", "ENDPOINT")
                .replaceAll("\\b[0-9a-f]{12,16}\\b", "ID");
    }

    @Test
    void aWholeSessionPrintsTheSame() {
        usersAndRoles();
        same("auth enable");
        same("auth enable --user root:rp");
        // etcd since 3.6 shows what root may do, as akkad; 3.5 shows nothing.
        assertThat(run(akkad, "", "role get root --user root:rp").stdout()).contains("[, <open ended>");
        same("auth status --user root:rp");
        keys();
        administration();
        snapshots();
        same("auth disable --user alice:ap");
        same("auth disable --user root:rp");
        same("get a");
        for (String rest :
                List.of("user delete root", "user delete alice", "user delete machine", "role delete root")) {
            same(rest);
        }
        same("del a --from-key");
    }

    private static void usersAndRoles() {
        List.of(
                        "user add root:rp",
                        "user add alice:ap",
                        "user add alice:again",
                        "user add machine --no-password",
                        "user list",
                        "user get nobody",
                        "user delete nobody",
                        "role add r",
                        "role add r",
                        "role list",
                        "role get nope",
                        "role grant-permission r readwrite a c",
                        "role grant-permission r read p --prefix=true",
                        "role grant-permission r write k",
                        "role grant-permission r read y --from-key=true",
                        "role grant-permission r read b a",
                        "role grant-permission nope read a",
                        "role get r",
                        "role revoke-permission r y --from-key=true",
                        "role revoke-permission r y --from-key=true",
                        "user grant-role alice r",
                        "user grant-role alice r",
                        "user grant-role alice nope",
                        "user grant-role nobody r",
                        "user revoke-role alice nope",
                        "user get alice",
                        "user get alice --detail")
                .forEach(line -> same(line));
    }

    private static void keys() {
        List.of(
                        "put a 1",
                        "put a 1 --user alice:ap",
                        "put b 2 --prev-kv --user alice:ap",
                        "put k 1 --user alice:ap",
                        "put k 1 --prev-kv --user alice:ap",
                        "put z 1 --user alice:ap",
                        "get a --user alice:ap",
                        "get a c --user alice:ap",
                        "get a d --user alice:ap",
                        "get p --prefix --user alice:ap",
                        "get a --from-key --user alice:ap",
                        "get a --user alice:wrong",
                        "get a --user nobody:ap",
                        "get a --user machine:ap",
                        "del b --prev-kv --user alice:ap",
                        "del a --from-key --user alice:ap",
                        "lease grant 100 --user nobody:x",
                        "compaction 1 --user alice:ap",
                        "alarm list --user alice:ap",
                        "user list --user alice:ap",
                        "user get alice --user alice:ap",
                        "user get root --user alice:ap",
                        "role get r --user alice:ap",
                        "role get root --user alice:ap",
                        "watch z --user alice:ap")
                .forEach(line -> same(line));
        same("mod(\"a\") > \"0\"\n\nput a 3\n\nput a 4\n\n", "txn --user alice:ap");
        same("mod(\"z\") > \"0\"\n\nput a 3\n\n\n", "txn --user alice:ap");
        same("\nput a 3\n\nput z 4\n\n", "txn --user alice:ap");
    }

    /** Only root may take a snapshot: it holds the whole store, including other users' passwords. */
    private static void snapshots() {
        String save = "snapshot save " + directory.resolve("saved.db");
        refused(save, "user name is empty");
        refused(save + " --user alice:ap", "permission denied");
        same(save + " --user nobody:ap");
        assertThat(directory.resolve("saved.db")).doesNotExist();
        same(save + " --user root:rp");
    }

    /**
     * For requests that bypass the log, 3.5 returns its auth store's error text; 3.6 and later return the usual one.
     */
    private static void refused(String line, String reason) {
        if (!Judges.isEtcd35()) {
            same(line);
        }
        assertThat(run(akkad, "", line).stderr()).contains("etcdserver: " + reason);
    }

    private static void administration() {
        same("ap2\n", "user passwd alice --interactive=false --user alice:ap");
        same("ap2\n", "user passwd alice --interactive=false --user root:rp");
        List.of(
                        "get a --user alice:ap",
                        "get a --user alice:ap2",
                        "user delete root --user root:rp",
                        "user revoke-role root root --user root:rp",
                        "role delete root --user root:rp",
                        "role revoke-permission r a c --user root:rp",
                        "get a --user alice:ap2",
                        "role delete r --user root:rp",
                        "user get alice --user root:rp",
                        "put p --user alice:ap2",
                        "user list --user root:rp")
                .forEach(line -> same(line));
        same("ap\n", "user passwd alice --interactive=false --user root:rp");
    }
}
