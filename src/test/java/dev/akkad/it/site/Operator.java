package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Judges;
import dev.akkad.it.cluster.Shell;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The person on call, who knows only {@code akkadctl status} and the manual. */
final class Operator {
    /** The first is good. The others tell of the last minutes, or end at the next renewal. */
    private static final Set<String> HARMLESS =
            Set.of("Healthy", "Leader keeps changing", "Slow disk", "Certificate expires");

    private static final Pattern TITLE = Pattern.compile("(?m)^([A-Z][A-Za-z -]+): ");
    private static final Pattern OLD_FILES = Pattern.compile("The data directory of (\\w+) holds member.damaged");

    private static final Pattern FOREIGN = Pattern.compile("(https://\\S+) belongs to another (cluster|history)");
    private static final Pattern RESTORED = Pattern.compile("(?m)^History \\w+ was restored at (\\S+)");

    private static final String RENEW = "akkadutl renew prod --valid-for " + Site.CERTIFICATE_LIFE.toSeconds() + "s";

    private final Site site;
    private final List<String> revoked = new CopyOnWriteArrayList<>();
    private volatile String status = "";
    private volatile Instant recoveryBegan = Instant.MAX;

    Operator(Site site) {
        this.site = site;
    }

    void addUsers() {
        site.insist("etcdctl endpoint health");
        site.run("etcdctl role add app; etcdctl role grant-permission app readwrite --prefix app/")
                .ok();
        site.run("etcdctl user add batch:secret; etcdctl user grant-role batch app")
                .ok();
        addRoot(Fleet.USER);
        for (String user : Traffic.USERS) {
            String password = Traffic.password(user);
            site.run("""
                    user=%s
                    akkadutl issue prod $user; cp -r prod/clients/$user .
                    etcdctl user add $user %s; etcdctl user grant-role $user app
                    """.formatted(user, password.isEmpty() ? "--no-password" : "--new-user-password " + password))
                    .ok();
        }
    }

    void addRoot(String user) {
        change("akkadutl issue prod " + user);
        site.insist("etcdctl user get %1$s || etcdctl user add %1$s --no-password; etcdctl user grant-role %1$s root"
                .formatted(user));
    }

    /** Runs commands that change the cluster's directory, which takes one at a time. */
    synchronized String change(String script) {
        return site.run(script).ok();
    }

    void renewCertificates() {
        change(RENEW);
    }

    /** jetcd reads its files once, so its applications get copies of long-lived certificates. */
    void handOutCertificates() {
        change("akkadutl renew prod --valid-for 24h; cp -r prod/clients/java-* .; " + RENEW);
    }

    /** From now on, no member may ever accept the certificate in this folder. */
    void expectRefusal(String folder) {
        revoked.add(folder);
    }

    /** Asks every member until it reports the finding. After that time from now, none may call the cluster good. */
    void awaitFinding(String title, Duration within) {
        long due = System.nanoTime() + within.toNanos();
        for (String url : site.urls()) {
            site.violations().await(() -> url + " reports " + title + ":\n" + status, () -> {
                boolean isDue = System.nanoTime() > due;
                List<String> titles = ask("ETCDCTL_ENDPOINTS=" + url + " ");
                assertThat(isDue && isGood(titles))
                        .as("a good verdict, %s after the cause of %s:%n%s", within, title, status)
                        .isFalse();
                return titles.contains(title) || pause();
            });
        }
    }

    private List<String> ask(String variables) {
        Shell.Result result = site.run(variables + "akkadctl status");
        status = result.stdout() + result.stderr();
        List<String> titles =
                TITLE.matcher(status).results().map(title -> title.group(1)).toList();
        Violations.log("  status: " + titles);
        return titles;
    }

    private static boolean isGood(List<String> titles) {
        return !titles.isEmpty() && HARMLESS.containsAll(titles);
    }

    /** Each look starts a JVM, so the operator waits before the next. Returns false. */
    private static boolean pause() {
        Eventually.pass(Duration.ofSeconds(2));
        return false;
    }

    /** Follows the advice until the verdict is good. */
    void settle() {
        site.violations().await(() -> "the cluster heals:\n" + status, this::look);
    }

    /** Returns whether the verdict is good, and then every member must serve at the first attempt. */
    private boolean look() {
        List<String> titles = ask("");
        followAdvice();
        if (!isGood(titles)) {
            return pause();
        }
        for (String url : site.urls()) {
            Shell.Result served =
                    site.run("export ETCDCTL_ENDPOINTS=%s; etcdctl put probe 1; etcdctl get probe".formatted(url));
            if (served.exit() != 0 && term(site.run("akkadctl status").stdout()) != term(status)) {
                return false; // an election has followed the verdict
            }
            assertThat(served.exit()).as("%s%nafter%n%s", served, status).isZero();
            assertThat(accepts(url, "prod/admin")).as("%s accepts root", url).isTrue();
            assertThat(revoked).as("revoked, and accepted by %s", url).noneMatch(folder -> accepts(url, folder));
        }
        return true;
    }

    boolean accepts(String url, String folder) {
        return fetch(url + "/version", folder).exit() == 0;
    }

    private Shell.Result fetch(String url, String folder) {
        String curl = "'%s' -fsS --cacert prod/admin/ca.pem --cert %2$s/cert.pem --key %2$s/key.pem %3$s";
        return site.run(curl.formatted(Judges.curl(), folder, url));
    }

    /** The members' distance would otherwise test nothing that loopback does not. */
    void awaitFollowersCommit() {
        site.violations()
                .await(
                        () -> "the leader lets its followers commit",
                        () -> site.urls().stream()
                                .anyMatch(url -> fetch(url + "/metrics", "prod/admin")
                                        .stdout()
                                        .contains("\nakkad_followers_commit 1")));
    }

    private static long term(String status) {
        return number(status, ", term (\\d+)");
    }

    private void followAdvice() {
        OLD_FILES
                .matcher(status)
                .results()
                .forEach(member -> site.run("rm -rf prod/%s/data/member.damaged".formatted(member.group(1)))
                        .ok());
        Matcher foreign = FOREIGN.matcher(status);
        if (foreign.find() && status.contains("docs/repair/") && isSeenByRecoveredMember()) {
            Service member = site.members().get(site.urls().indexOf(foreign.group(1)));
            member.stop();
            site.run("rm -rf prod/%s/data".formatted(member.name())).ok();
            member.start();
        }
    }

    /** Call before each recovery. */
    void noteRecovery() {
        recoveryBegan = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }

    /** Without a leader, the verdict may be that of the member with the old data, to which the others are foreign. */
    private boolean isSeenByRecoveredMember() {
        Matcher restored = RESTORED.matcher(status);
        return restored.find() && !Instant.parse(restored.group(1)).isBefore(recoveryBegan);
    }

    long revision() {
        return number(site.insist("etcdctl get probe -w json"), "\"revision\":(\\d+)");
    }

    /** Waits until the backup has all that the cluster has now, and returns its last revision. */
    long awaitBackup() {
        long wanted = revision();
        AtomicLong stored = new AtomicLong();
        site.violations().await(() -> "the backup reaches " + wanted + " from " + stored, () -> {
            stored.set(number(site.run("akkadutl backup list backups").ok(), "(?s).*revisions \\d+ to (\\d+)"));
            return stored.get() >= wanted;
        });
        return stored.get();
    }

    static long number(String text, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return Long.parseLong(found.group(1));
    }
}
