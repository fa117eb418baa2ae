package dev.akkad.tools.backup.undo;

import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.History;
import dev.akkad.tools.backup.KeyChanges;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.backup.storage.Targets;
import dev.akkad.tools.daemon.CommandWorkspace;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Colours;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code akkadctl history --from}: prints the changes of a key from a backup or a snapshot file. */
public final class StoredHistory implements KeyChanges.Listener {
    private final Session session;
    private final CommandWorkspace workspace;
    private long values;
    private boolean hasFound;

    private StoredHistory(Session session, CommandWorkspace workspace) {
        this.session = session;
        this.workspace = workspace;
    }

    public static void run(Session session) throws Failure, IOException {
        Values flags = session.flags();
        try (CommandWorkspace workspace =
                new CommandWorkspace(session.io(), CommandWorkspace.workDirectory(flags), () -> "")) {
            StoredHistory printer = new StoredHistory(session, workspace);
            if (Past.namesSnapshot(flags)) {
                try (History history = Past.openSnapshot(flags, workspace)) {
                    new KeyChanges(session.bytes(0), printer).in(history, hasKey -> {});
                }
            } else {
                printer.readBackup(flags);
            }
            if (!printer.hasFound) {
                throw Failure.error("no key " + session.word(0) + " in " + flags.text("from"));
            }
        }
    }

    private void readBackup(Values flags) throws Failure, IOException {
        try (Storage storage = Targets.open(flags.text("from"), flags, workspace::log)) {
            Repository repository = Repository.forReading(storage, flags);
            Catalog catalog = repository.restorableCatalog();
            List<Long> generations = flags.isGiven("generation")
                    ? List.of(flags.number("generation"))
                    : catalog.all().descendingSet().stream()
                            .map(Name::generation)
                            .distinct()
                            .toList();
            for (long generation : generations) {
                if (generations.size() > 1 && wantsMore()) {
                    print("generation " + generation + ":");
                }
                new KeyChanges(session.bytes(0), this).in(new Replay(repository, catalog, workspace), generation);
            }
            repository.warningOfUnencrypted().ifPresent(workspace::log);
        }
    }

    @Override
    public void onChange(long revision, @Nullable KeyValue value, Optional<Instant> time) {
        hasFound = true;
        Colours colours = new Colours(session.io());
        String what = value == null
                ? ", deleted"
                : " (version " + value.getVersion() + ")" + (value.getVersion() == 1 ? ", created" : "");
        print(colours.bold("revision " + revision)
                + what
                + time.map(at -> " at " + at).orElse(""));
        if (value != null) {
            values++;
            Visible.lines(session.io(), value.getValue()).forEach(line -> print(colours.green("+ " + line)));
        }
    }

    @Override
    public void onSnapshot(Name snapshot, boolean hasKey) {
        print("the snapshot of revision " + snapshot.revision() + " at " + snapshot.time()
                + (hasKey ? " has" : " lacks") + " the key");
    }

    @Override
    public boolean wantsMore() {
        long limit = session.flags().number("limit");
        return (limit <= 0 || values < limit) && !session.io().out().checkError();
    }

    private void print(String line) {
        workspace.close(); // erases the bar
        session.println(line);
        session.io().out().flush();
    }
}
