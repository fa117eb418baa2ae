package dev.akkad.member.health.verdict;

import dev.akkad.machine.request.LastBackup;
import dev.akkad.member.health.verdict.Finding.Advice;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.peer.codec.MemberReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What goes wrong by time alone: certificates and backups. */
record ExpiryRules(ClusterView seen) {

    List<Optional<Finding>> findings() {
        return List.of(certificates(true), certificates(false), missingBackup(), staleBackup());
    }

    private Optional<Finding> certificates(boolean areExpired) {
        List<MemberView> members =
                seen.members(member -> !expiries(member, areExpired).isEmpty());
        return Finding.about(
                members,
                areExpired ? Kind.CERTIFICATE_EXPIRED : Kind.CERTIFICATE_EXPIRING,
                "New TLS connections to " + Words.names(members) + (areExpired ? " fail." : " will soon fail."),
                member -> String.join(" ", expiries(member, areExpired)),
                Advice.of("Replace the file that the member's log names. It is reloaded without a restart."
                        + " Under --auto-tls, delete it and restart."));
    }

    /** A silent voter's last report counts too: the expiry may be the reason for its silence. */
    private List<String> expiries(MemberView member, boolean areExpired) {
        MemberReport report = member.report();
        if (report == null || !member.isHeard() && !member.isVoter()) {
            return List.of();
        }
        return Stream.of(
                        Map.entry("client", report.clientCertificateExpiry()),
                        Map.entry("peer", report.peerCertificateExpiry()))
                .filter(port -> port.getValue() != 0 && (port.getValue() <= seen.now()) == areExpired)
                .map(port -> "A certificate of the %s port of %s %s."
                        .formatted(port.getKey(), member.name(), expiry(port.getValue())))
                .toList();
    }

    private String expiry(long at) {
        String span = Words.span(Math.abs(at - seen.now()));
        return (at <= seen.now() ? "expired " + span + " ago" : "expires in " + span) + ", at "
                + Instant.ofEpochMilli(at);
    }

    private Optional<Finding> missingBackup() {
        if (!(seen.backup() instanceof BackupState.Missing)) {
            return Optional.empty();
        }
        return Optional.of(Finding.of(
                Kind.MISSING_BACKUP,
                "No backup has reported since this cluster was founded or recovered.",
                List.of("The settings of " + seen.self().name() + " name a backup (--backup-file)."),
                Advice.of("Start akkadctl backup run, which is the service akkad-backup, or read its log."
                        + " If its host is gone, move it with akkadutl update --backup-hosts."),
                forgetBackups()));
    }

    private Optional<Finding> staleBackup() {
        if (!(seen.backup() instanceof BackupState.Stale stale)) {
            return Optional.empty();
        }
        LastBackup backup = stale.report();
        long age = seen.now() - backup.completeUntilMillis();
        return Optional.of(Finding.of(
                        Kind.STALE_BACKUP,
                        "The last reported backup is " + Words.span(Math.abs(age))
                                + (age < 0 ? " in the future." : " old."),
                        List.of("The next was due within " + Words.span(backup.staleAfterMillis())
                                + " (--stale-after)."),
                        Advice.of("Start the backup program again, or read its log."),
                        forgetBackups())
                .withSince(age < 0 ? 0 : backup.completeUntilMillis() + backup.staleAfterMillis()));
    }

    private Advice forgetBackups() {
        return Advice.of("If you have given up these backups, end this warning:", seen.command("backup forget"));
    }
}
