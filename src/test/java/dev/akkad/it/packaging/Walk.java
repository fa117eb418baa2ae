package dev.akkad.it.packaging;

import dev.akkad.Manual;
import java.util.List;
import java.util.stream.Collectors;

/** The operator's pages and sections whose commands continue each other on one cluster. */
enum Walk {
    /** A production cluster is maintained, robbed, lost and recovered. */
    YEAR(
            "deploy/production.md",
            "operate/maintain.md",
            "operate/members.md#add-a-member",
            "operate/members.md#retire-a-member",
            "operate/backup.md#move-the-backup",
            "repair/stolen-keys.md",
            "repair/lost-data.md#compare-a-survivor-with-the-backup",
            "repair/lost-data.md#continue-from-a-survivor",
            "repair/lost-data.md#recover-from-the-backup"),

    /** The tasks that leave the members of a production cluster as they are. */
    DAY(
            "deploy/production.md#1-prepare-the-files",
            "deploy/production.md#2-install-each-folder-on-its-host",
            "deploy/production.md#3-check-it",
            "deploy/production.md#add-a-client",
            "repair/undo.md",
            "operate/audit-and-limits.md",
            "operate/tenants.md",
            "operate/backup.md#check-the-backup",
            "operate/backup.md#rehearse-a-restore",
            "operate/backup.md#save-a-snapshot",
            "operate/space.md",
            "repair/corruption.md"),

    BY_HAND("deploy/by-hand.md", "operate/members.md#without-autopilot"),

    RESTORE(
            "operate/backup.md#back-up-any-other-cluster",
            "operate/backup.md#save-a-snapshot",
            "repair/lost-data.md#restore-any-other-cluster"),

    MIGRATION("operate/migrate.md");

    @SuppressWarnings("ImmutableEnumChecker") // List.of cannot be changed.
    private final List<String> places;

    Walk(String... places) {
        this.places = List.of(places);
    }

    String text() {
        return places.stream().map(Manual::at).collect(Collectors.joining());
    }

    List<Guide.Step> steps() {
        return Guide.parse(text().lines().toList());
    }
}
