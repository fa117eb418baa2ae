package dev.akkad.tools.setup;

import dev.akkad.tools.setup.SettingsText.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file of settings at the top of the directory, from which several folders get theirs.
 *
 * @param copy its name in those folders
 */
record SharedFile(Draft draft, String name, String copy) {
    /** A certificate and its key are never shared. */
    private static final Pattern NAMES_FILES = Pattern.compile(
            "(?!.*(cert|key|relative-to)-file).*-file|client-limits|auth-token|s3-(cacert|credentials)");

    private static final Pattern PLAIN_NAME = Pattern.compile("[^/.][^/]*");
    private static final Set<String> NEVER_COPIED = Set.of(
            "backup.key",
            BackupPlan.NAME,
            MemberFile.SHARED,
            Folders.CLIENTS_AUTHORITY,
            Folders.PEERS_AUTHORITY,
            Folders.REVOCATIONS);

    SettingsText read() throws IOException {
        return SettingsText.read(draft, name);
    }

    /** Sets these keys, and leaves the others. */
    void overlay(SettingsText own) throws IOException {
        if (!own.keys().isEmpty()) {
            SettingsText all = read();
            for (String key : own.keys()) {
                all = all.with(key, own.value(key));
            }
            draft.write(name, all.text());
        }
    }

    /** The files beside them that these settings need. */
    static Set<String> filesNamedIn(SettingsText settings) {
        Set<String> names = new LinkedHashSet<>();
        settings.keys().forEach(key -> names.addAll(filesNamedBy(settings, key)));
        return names;
    }

    static List<String> filesNamedBy(SettingsText settings, String key) {
        if (!NAMES_FILES.matcher(key).matches()) {
            return List.of();
        }
        Stream<String> parts = Stream.of(settings.orEmpty(key).split(",", -1));
        if (key.equals("auth-token")) {
            parts = parts.filter(part -> part.matches("(pub|priv)-key=.*")).map(part -> part.split("=", 2)[1]);
        }
        return parts.map(part -> part.replaceFirst("^\\./", ""))
                .filter(part -> PLAIN_NAME.matcher(part).matches() && !NEVER_COPIED.contains(part))
                .toList();
    }

    /**
     * Takes over each edit that was made alike in all folders, with the files that it names. A new member then gets it
     * too.
     *
     * @param mayBeShared judges a key and its value
     */
    void adoptCommonEdits(List<Updater> folders, BiPredicate<String, String> mayBeShared, Consumer<String> report)
            throws IOException {
        if (folders.isEmpty()) {
            return;
        }
        List<SettingsText> present = new ArrayList<>();
        for (Updater folder : folders) {
            present.add(SettingsText.read(draft, folder.folder() + copy));
        }
        SettingsText first = present.get(0);
        SettingsText written = folders.get(0).writtenSettings(copy);
        SettingsText shared = read();
        Set<String> keys = new LinkedHashSet<>(first.keys());
        keys.addAll(written.keys());
        List<String> adopted = new ArrayList<>();
        for (String key : keys) {
            boolean isCommon = present.stream().allMatch(each -> Objects.equals(each.get(key), first.get(key)));
            // The roles are reversed: the shared file follows the folders, unless it was edited itself.
            Updater.Decision decision = Updater.decide(written.get(key), shared.get(key), first.get(key));
            if (isCommon && decision == Updater.Decision.UPDATE && mayBeShared.test(key, first.orEmpty(key))) {
                Value value = first.value(key);
                shared = shared.with(key, value);
                adopted.add(key);
            }
        }
        // A file that is missing is written again, and is no edit of all its keys.
        if (!adopted.isEmpty() && !first.keys().isEmpty()) {
            draft.write(name, shared.text());
            report.accept(
                    "copied to " + draft.path(name) + " what all folders agree on: " + String.join(", ", adopted));
        }
        for (String file : filesNamedIn(read())) {
            adoptCommonFile(folders, file, report);
        }
    }

    private void adoptCommonFile(List<Updater> folders, String file, Consumer<String> report) throws IOException {
        Set<String> digests = new HashSet<>();
        for (Updater folder : folders) {
            digests.add(Objects.requireNonNullElse(Updater.digestOf(draft, folder.folder() + file), ""));
        }
        if (digests.size() > 1 || digests.contains("")) {
            return;
        }
        Updater first = folders.get(0);
        String shared = Updater.digestOf(draft, file);
        if (Updater.decide(
                        shared == null ? null : first.written(file),
                        shared,
                        digests.iterator().next())
                == Updater.Decision.UPDATE) {
            draft.write(file, draft.read(first.folder() + file));
            report.accept("copied " + draft.path(first.folder() + file) + " to " + draft.path(file));
        }
    }
}
