package dev.akkad.tools.follow;

import static dev.akkad.it.cluster.Program.AKKAD;
import static dev.akkad.it.cluster.Program.ETCD;
import static dev.akkad.tools.follow.FollowIT.assertFails;
import static dev.akkad.tools.follow.Move.ROOT;
import static dev.akkad.tools.follow.Move.asRoot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.Ports;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.AsProcesses;
import dev.akkad.it.cluster.HttpPage;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.Fences;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmType;
import dev.akkad.tools.backup.RunningCommand;
import dev.akkad.tools.client.Rpcs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a replicator meets in months: learners, renewals, a full disk, and a source that has moved on. */
@Group.Follow
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@AsProcesses
final class LongRunningReplicatorIT {
    @TempDir
    private Path directory;

    private static void awaitKey(Move move, RunningCommand replicator, String key, String login) {
        replicator.await(
                key + " arrives",
                () -> move.target
                        .akkadctl("get", key, "--consistency=s", login)
                        .stdout()
                        .contains(key));
    }

    @Test
    void passesOverALearnerAndHashesOnlyIfAsked() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        TestCluster source = move.source.cluster();
        String endpoints =
                source.addLearner().endpoint() + "," + source.member(0).endpoint();
        RunningCommand replicator =
                new RunningCommand(endpoints, "follow", move.target.cluster().endpoints(), "--compare-interval=0");
        move.source.put("before", "");
        awaitKey(move, replicator, "before", ROOT);

        source.member(0).kill();
        replicator.awaitOutput("failed, retrying: the source");
        source.start(0);
        move.source.put("after", "");

        awaitKey(move, replicator, "after", ROOT);
        assertThat(source.member(0).metric("etcd_mvcc_hash_rev_duration_seconds_count"))
                .isZero();
    }

    @Test
    void readsARenewedCertificateAuthorityAndPassword() throws IOException {
        Move move = new Move(ETCD, AKKAD, 1, "--bcrypt-cost=4");
        TestCluster etcd = move.source.cluster();
        Path password = Files.writeString(directory.resolve("password"), "secret\n");
        List<Path> files =
                Stream.of("ca", "cert", "key").map(directory::resolve).toList();
        String url = ChecksIT.secure(etcd, renew("first", files));
        etcd.member(0)
                .flags("--trusted-ca-file=" + files.get(0), "--client-cert-auth")
                .kill();
        etcd.start(0);
        Move.enableAuthentication(move.source);
        String target = move.seeded(ROOT).target.cluster().member(0).clientUrl();
        RunningCommand replicator = new RunningCommand(
                url,
                "follow",
                target,
                "--cacert=" + files.get(0),
                "--cert=" + files.get(1),
                "--key=" + files.get(2),
                "--user=root",
                "--password-file=" + password);
        replicator.awaitOutput("hashes equal");

        renew("second", files);
        etcd.member(0).kill();
        etcd.start(0);
        changePassword(move, "secret", "renewed");
        replicator.awaitOutput("the source: etcdserver: authentication failed");
        Files.writeString(password, "renewed\n");
        move.source.akkadctl("put", "after", "", "--user=root:renewed").ok();
        awaitKey(move, replicator, "after", "--user=root:renewed");

        replicator.stop();
        changePassword(move, "renewed", "third");
        assertFails(move.run("--user=root:third"), "the target: etcdserver: authentication failed");
        RunningCommand restarted = move.follow("--user=root:third", "--dest-user=root:renewed");
        restarted.awaitOutput("copied users and roles");
        move.source.akkadctl("put", "last", "", "--user=root:third").ok();
        awaitKey(move, restarted, "last", "--user=root:third");
    }

    /** Replaces the authority, the certificate and the key, which server and client share. */
    private Pki.Pair renew(String name, List<Path> files) throws IOException {
        Pki pki = new Pki(directory, name + "-ca");
        Pki.Pair pair = pki.issue(name);
        List<Path> issued = List.of(pki.certificate(), pair.certificate(), pair.key());
        for (int i = 0; i < files.size(); i++) {
            Files.copy(issued.get(i), files.get(i), StandardCopyOption.REPLACE_EXISTING);
        }
        return new Pki.Pair(files.get(1), files.get(2));
    }

    private static void changePassword(Move move, String old, String next) {
        move.source
                .cluster()
                .etcdctl()
                .runWithInput(next + "\n", "user", "passwd", "root", "--interactive=false", "--user=root:" + old)
                .ok();
    }

    @Test
    void keysWaitForUsersThatCannotBeCopied() throws IOException {
        Move move = new Move(ETCD, AKKAD, 1, "--bcrypt-cost=4");
        Move.enableAuthentication(move.source);
        Path work = Files.createDirectory(directory.resolve("work"));
        String metrics = "http://127.0.0.1:" + Ports.free(1).get(0);
        RunningCommand replicator =
                move.seeded(ROOT).follow(ROOT, "--work-dir=" + work, "--listen-metrics-url=" + metrics);
        replicator.awaitOutput("hashes equal");
        Files.delete(work);

        asRoot(move.source, "user delete leaver", "put password rotated");

        replicator.await(
                "the key and the users are lag",
                () -> HttpPage.get(metrics + "/metrics")
                        .lines("akkad_follow_")
                        .contains("akkad_follow_lag_revisions 2"));
        replicator.awaitOutput("users failed, retrying");
        assertThat(move.target
                        .akkadctl("get", "password", "--consistency=s", "--user=leaver:pw")
                        .ok())
                .isEmpty();
        Files.createDirectory(work);
        awaitKey(move, replicator, "password", ROOT);
        assertThat(move.target.akkadctl("user", "list", ROOT).lines()).containsExactly("root");
    }

    @Test
    void secondStandbyOfARetiredSourceHasNoLagOfZero() {
        Move move = new Move(ETCD, AKKAD, 1).seeded();
        String metrics = "http://127.0.0.1:" + Ports.free(1).get(0);
        RunningCommand replicator = move.follow("--listen-metrics-url=" + metrics);
        move.awaitEqual(replicator);

        move.source.call(
                Rpcs.MaintenanceCalls.ALARM,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setAlarm(AlarmType.CORRUPT)
                        .setMemberID(Fences.of(0xffffff, 1).memberId()));

        replicator.awaitOutput("lag unknown");
        assertThat(HttpPage.get(metrics + "/metrics").lines("akkad_follow_"))
                .contains("akkad_follow_lag_revisions NaN");
        assertFails(move.run("--abort"), "the source stays fenced");
    }
}
