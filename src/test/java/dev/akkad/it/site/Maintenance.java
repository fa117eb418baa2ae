package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.site.Connection.Failed;
import java.util.Random;

/** The second year's operations, by the pages that {@code Walk.YEAR} lists. */
final class Maintenance {
    private final Site site;
    private final Operator operator;
    private final Traffic traffic;
    private int copies;

    Maintenance(Site site, Operator operator, Traffic traffic) {
        this.site = site;
        this.operator = operator;
        this.traffic = traffic;
    }

    void changeQuota(Random random) {
        long quota = (3L + random.nextInt(1000)) << 30;
        site.configure("prod/settings.yml", "quota-backend-bytes: " + quota + "\n");
        operator.change("akkadutl update prod");
        restartInTurn();
        requireQuotaOfSettings();
    }

    private void requireQuotaOfSettings() {
        String quota = site.run("sed -n 's/^quota-backend-bytes: //p' prod/settings.yml")
                .ok();
        for (String url : site.urls()) {
            assertThat(site.insist("ETCDCTL_ENDPOINTS=%s etcdctl endpoint status -w json".formatted(url)))
                    .contains("\"dbSizeQuota\":" + quota);
        }
    }

    private void restartInTurn() {
        for (Service member : site.members()) {
            assertThat(member.stop()).as("the exit code of %s", member.name()).isZero();
            member.start();
            site.insist("etcdctl endpoint health");
            if (site.isPair()) {
                operator.settle();
            }
        }
    }

    /** The client loses its open connection. Neither a renewal nor a later member lets it back in. */
    void revokeClient(Service member) {
        String user = "guest" + ++copies;
        String folder = "prod/clients/" + user;
        operator.addRoot(user);
        String stolen = steal(folder);
        try (GoConnection guest = traffic.connect(stolen, member)) {
            site.violations().await(() -> user + " is served", () -> isServed(guest));
            operator.change("akkadutl revoke prod clients/" + user);
            site.violations().await(() -> user + " loses its connection", () -> !isServed(guest));
        }
        operator.renewCertificates();
        shutOut(stolen);
        shutOut(folder);
    }

    private String steal(String folder) {
        String copy = "stolen" + ++copies;
        operator.change("cp -r %s %s".formatted(folder, copy));
        return copy;
    }

    /** The members take some seconds to read their changed files. */
    private void shutOut(String folder) {
        for (String url : site.urls()) {
            site.violations().await(() -> url + " refuses " + folder, () -> !operator.accepts(url, folder));
        }
        operator.expectRefusal(folder);
    }

    private static boolean isServed(Connection client) {
        try {
            client.list("app/none", Connection.TIMEOUT);
            return true;
        } catch (Failed e) {
            return false;
        }
    }

    void moveBackup() {
        operator.change("akkadutl update prod --backup-hosts "
                + site.after(site.backupHost()).name());
        restartBackup();
    }

    private void restartBackup() {
        site.backup().stop();
        site.followBackup();
        site.backup().start();
        operator.awaitBackup();
    }

    /** A new host joins, and then an old one is retired. */
    void replace(Service old) {
        operator.change("akkadutl add-member prod " + site.addHost());
        Service added = site.newestHost();
        site.enlist(added);
        added.start();
        site.insist("etcdctl endpoint health");
        site.insist("etcdctl member list | grep ', %s, .*, false$'".formatted(added.name()));
        requireQuotaOfSettings();
        site.members().remove(old);
        traffic.reconnect();
        String remove = "export ETCDCTL_ENDPOINTS=%s; members=$(etcdctl member list);"
                + " [[ $members != *', %2$s, '* ]] || akkadctl member remove %2$s";
        old.exitsAfter(() -> site.insist(remove.formatted(site.endpoints(), old.name())));
        old.checkLog();
        operator.change("akkadutl retire-member prod " + old.name());
        restartBackup();
    }

    /** Each step reaches the applications before the next. The members and the backup go on running. */
    void replaceAuthorities() {
        operator.change("akkadutl issue prod former%1$d; cp -r prod/clients/former%1$d .".formatted(++copies));
        String former = "former" + copies;
        for (int step = 1; step <= 3; step++) {
            operator.change("akkadutl rekey prod authority --step " + step);
            operator.handOutCertificates();
            traffic.reconnect();
            traffic.awaitEach("writes", "reads", "watches");
            operator.settle();
        }
        shutOut(former);
        restartInTurn();
        operator.awaitBackup();
    }
}
