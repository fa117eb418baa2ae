package dev.akkad.tools.backup;

import dev.akkad.base.input.FileText;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.storage.ArchivedException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects damage, so that one damaged object does not hide the next. */
final class Findings {
    @FunctionalInterface
    interface Check {
        void run() throws IOException;
    }

    private final Map<String, Name> subjects = new LinkedHashMap<>();
    private final Map<String, Name> archived = new LinkedHashMap<>();

    private final Set<String> locked = new LinkedHashSet<>();

    void check(Name subject, Check check) throws IOException {
        try {
            check.run();
        } catch (DamagedException e) {
            (e instanceof ArchivedException ? archived : subjects).put(FileText.of(e), subject);
        } catch (LockedObjectException e) {
            locked.add(FileText.of(e));
        }
    }

    /** Makes damage of the archived objects that retention still needs. Daily snapshots may be archived on purpose. */
    void requireRecentOnline(Catalog catalog) {
        archived.forEach((text, name) -> {
            if (!catalog.isPruned(name)) {
                subjects.put(text, name);
            }
        });
        archived.keySet().removeAll(subjects.keySet());
    }

    /** One text for each object. */
    List<String> locked() {
        return List.copyOf(locked);
    }

    List<String> archived() {
        return List.copyOf(archived.keySet());
    }

    /** Without what a running program's retention has deleted since {@code listed}. */
    List<String> confirmed(Repository repository, Catalog listed) throws IOException {
        Catalog now = subjects.isEmpty() ? listed : repository.catalog();
        subjects.values()
                .removeIf(name -> now.isPruned(name)
                        && !(listed.isPruned(name) && now.all().contains(name)));
        return List.copyOf(subjects.keySet());
    }
}
