package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.it.cluster.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Set;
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

    private static final Pattern FOREIGN = Pattern.compile("(https://\\S+) belongs to another cluster");

    private final Site site;
    private volatile String status = "";

    Operator(Site site) {
        this.site = site;
    }

    void addUsers() {
        site.insist("etcdctl endpoint health");
        site.run("etcdctl role add app; etcdctl role grant-permission app readwrite --prefix app/")
                .ok();
        site.run("etcdctl user add batch:secret; etcdctl user grant-role batch app")
                .ok();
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

    synchronized void renewCertificates() {
        site.run("akkadutl renew prod --valid-for %ds".formatted(Site.CERTIFICATE_LIFE.toSeconds()))
                .ok();
    }

    /** Follows the advice until the verdict is good. */
    void settle() {
        site.violations().await(() -> "the cluster heals:\n" + status, this::look);
    }

    /** Returns whether the verdict is good, and then every member must serve at the first attempt. */
    private boolean look() {
        Shell.Result result = site.run("akkadctl status");
        status = result.stdout() + result.stderr();
        List<String> titles =
                TITLE.matcher(status).results().map(title -> title.group(1)).toList();
        Violations.log("  status: " + titles);
        followAdvice();
        if (titles.isEmpty() || !HARMLESS.containsAll(titles)) {
            Eventually.pass(Duration.ofSeconds(2));
            return false;
        }
        for (String url : site.urls()) {
            Shell.Result served =
                    site.run("export ETCDCTL_ENDPOINTS=%s; etcdctl put probe 1; etcdctl get probe".formatted(url));
            if (served.exit() != 0 && term(site.run("akkadctl status").stdout()) != term(status)) {
                return false; // an election has followed the verdict
            }
            assertThat(served.exit()).as("%s%nafter%n%s", served, status).isZero();
        }
        return true;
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

        if (foreign.find() && status.contains("docs/repair/recover.md") && status.contains(" was restored at ")) {
            Service member = site.members().get(site.urls().indexOf(foreign.group(1)));
            member.stop();
            site.run("rm -rf prod/%s/data".formatted(member.name())).ok();
            member.start();
        }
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
