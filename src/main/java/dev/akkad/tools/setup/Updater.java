package dev.akkad.tools.setup;

import dev.akkad.store.level.Checksums;
import java.io.IOException;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Brings one folder up to date, and keeps what a person has edited there. To tell the two apart, it records what it
 * last wanted: the text of a file of settings, and the digest of any other.
 *
 * @param folder ends with a slash, as does {@code records}
 */
record Updater(Draft draft, String folder, String records, Consumer<String> report) {
    enum Decision {
        CURRENT,
        UPDATE,
        KEEP_EDIT
    }

    /** Null stands for a key or file that is absent. */
    static Decision decide(@Nullable String written, @Nullable String present, @Nullable String wanted) {
        if (Objects.equals(present, wanted)) {
            return Decision.CURRENT;
        }
        return Objects.equals(present, written) ? Decision.UPDATE : Decision.KEEP_EDIT;
    }

    boolean hasRecords() throws IOException {
        return !draft.filesIn(records).isEmpty();
    }

    /** Records these contents as written. */
    void presume(Contents contents) throws IOException {
        for (Map.Entry<String, SettingsText> file : contents.settings().entrySet()) {
            draft.write(records + file.getKey(), file.getValue().text());
        }
        for (Map.Entry<String, byte[]> file : contents.files().entrySet()) {
            draft.write(records + file.getKey(), digest(file.getValue()));
        }
    }

    /** The digest that was last recorded for a file; null if none was. */
    @Nullable
    String written(String name) throws IOException {
        return draft.exists(records + name) ? draft.text(records + name) : null;
    }

    boolean isUnedited(String name) throws IOException {
        return draft.exists(folder + name) && Objects.equals(written(name), digestOf(draft, folder + name));
    }

    /** Lets the next update replace this file, whoever has written it. */
    void disregardEdit(String name) throws IOException {
        byte[] present = draft.read(folder + name);
        if (present != null) {
            draft.write(records + name, digest(present));
        }
    }

    void overwrite(String name, byte[] bytes) throws IOException {
        draft.write(folder + name, bytes);
        draft.write(records + name, digest(bytes));
    }

    SettingsText writtenSettings(String name) throws IOException {
        return SettingsText.read(draft, records + name);
    }

    /**
     * Returns the keys that it has changed.
     *
     * @param isForeign chooses the keys that are the folder's own business
     */
    Set<String> updateSettings(String name, SettingsText wanted, Predicate<String> isForeign) throws IOException {
        SettingsText written = writtenSettings(name);
        SettingsText present = draft.exists(folder + name) ? SettingsText.read(draft, folder + name) : wanted;
        Set<String> keys = new LinkedHashSet<>(wanted.keys());
        keys.addAll(present.keys());
        keys.removeIf(isForeign);
        Set<String> changed = new LinkedHashSet<>();
        Set<String> kept = new LinkedHashSet<>();
        for (String key : keys) {
            // Nobody may be left without the revocations.
            boolean isRestored = key.equals(MemberFile.REVOCATIONS_KEY) && present.get(key) == null;
            Decision decision = decide(isRestored ? null : written.get(key), present.get(key), wanted.get(key));
            if (decision == Decision.UPDATE) {
                present = present.with(key, wanted.value(key));
                changed.add(key);
            } else if (decision == Decision.KEEP_EDIT) {
                kept.add(key);
            }
        }
        if (!changed.isEmpty()) {
            report.accept("changed " + draft.path(folder + name) + ": " + String.join(", ", changed));
        }
        if (!kept.isEmpty()) {
            report.accept("kept the edits in " + draft.path(folder + name) + ": " + String.join(", ", kept));
        }
        if (!draft.exists(folder + name)) {
            changed.addAll(wanted.keys());
        }
        if (!changed.isEmpty()) {
            draft.write(folder + name, present.text());
        }
        draft.write(records + name, wanted.text());
        return changed;
    }

    /** Returns the files that it has changed. Those that it once wrote, and that are wanted no more, are deleted. */
    Set<String> updateFiles(Map<String, byte[]> wanted, Predicate<String> isForeign) throws IOException {
        Set<String> names = new LinkedHashSet<>(wanted.keySet());
        names.addAll(draft.filesIn(records));
        names.removeIf(isForeign);
        Set<String> changed = new LinkedHashSet<>();
        for (String name : names) {
            if (updateFile(name, wanted.get(name))) {
                changed.add(name);
            }
        }
        return changed;
    }

    /** A missing file is never taken for an edit. @param wanted null = there should be none */
    boolean updateFile(String name, byte @Nullable [] wanted) throws IOException {
        String present = digestOf(draft, folder + name);
        String digest = wanted == null ? null : digest(wanted);
        Decision decision = decide(present == null ? null : written(name), present, digest);
        if (decision == Decision.UPDATE) {
            if (present != null) {
                report.accept((wanted == null ? "deleted " : "changed ") + draft.path(folder + name));
            }
            draft.write(folder + name, wanted);
        } else if (decision == Decision.KEEP_EDIT) {
            report.accept("kept " + draft.path(folder + name) + ", which was edited");
        }
        if (digest == null) {
            draft.delete(records + name);
        } else {
            draft.write(records + name, digest);
        }
        return decision == Decision.UPDATE;
    }

    /** Null if there is no such file. */
    static @Nullable String digestOf(Draft draft, String name) throws IOException {
        byte[] bytes = draft.read(name);
        return bytes == null ? null : digest(bytes);
    }

    static String digest(byte[] bytes) {
        return HexFormat.of().formatHex(Checksums.sha256().digest(bytes));
    }
}
