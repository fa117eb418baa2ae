package dev.akkad.server;

import dev.akkad.base.Shell;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.member.membership.join.JoinFiles;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.util.Optional;

/** A real data directory, for the pilot: its marks and notes, and what takes the member's settings. */
final class PilotFiles extends RebuildFiles implements JoinFiles {
    private final ServerSettings settings;

    PilotFiles(ServerSettings settings) {
        super(settings.dataDir());
        this.settings = settings;
    }

    @Override
    public boolean hasLog() throws IOException {
        return Server.holdsMember(settings) && DataDir.hasLog(settings.dataDir());
    }

    @Override
    public boolean isFounded() {
        return DataDir.isFounded(settings.dataDir());
    }

    @Override
    public boolean isRecovered() {
        return new Recovery(settings).isPending();
    }

    @Override
    public void requireUsable() throws IOException {
        open().close();
    }

    @Override
    public long spareBytes() {
        return spareBytes(MemberWiring.directory(settings).marks());
    }

    @Override
    public void assign(Optional<Identity> member) throws IOException {
        try (DataDir directory = open()) {
            directory.forget();
            if (member.isPresent()) {
                directory.found(member.get());
            }
        }
    }

    private DataDir open() throws IOException {
        return DataDir.open(settings.dataDir(), settings.walDir(), MemberWiring.directory(settings));
    }

    @Override
    public void checkSupersession() throws IOException {
        if (isSuperseded()) {
            try (DataDir directory = open();
                    TableStore store = directory.openStore()) {
                long own = LineageRecords.stored(store).id();
                if (supersession().filter(found -> found.history() == own).isPresent()) {
                    reinstate();
                }
            }
        }
    }

    @Override
    public String quotedPath() {
        return Shell.quote(settings.dataDir().toAbsolutePath().toString());
    }
}
