package dev.akkad.server;

import dev.akkad.base.Shell;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.member.join.JoinFiles;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.directory.Supersession;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** A real data directory, for the pilot. */
final class PilotFiles implements JoinFiles {
    private final ServerSettings settings;
    private final RebuildFiles files;

    PilotFiles(ServerSettings settings) {
        this.settings = settings;
        this.files = new RebuildFiles(settings.dataDir());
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
    public long memberId() throws IOException {
        return files.memberId();
    }

    @Override
    public void requireUsable() throws IOException {
        open().close();
    }

    @Override
    public long spareBytes() {
        return files.spareBytes(MemberWiring.directory(settings).marks());
    }

    @Override
    public OptionalLong markedHistory() throws IOException {
        return files.markedHistory();
    }

    @Override
    public void mark(String reason, long history) throws IOException {
        files.mark(reason, history);
    }

    @Override
    public String aside() {
        return files.aside().toString();
    }

    @Override
    public boolean hasFilesAside() {
        return files.hasFilesAside();
    }

    @Override
    public void setAside() throws IOException {
        files.setAside();
    }

    @Override
    public boolean hasNote() {
        return files.hasNote();
    }

    @Override
    public void writeNote() throws IOException {
        files.writeNote();
    }

    @Override
    public void deleteNote() throws IOException {
        files.deleteNote();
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
    public Optional<Supersession> supersession() throws IOException {
        return files.supersession();
    }

    @Override
    public void supersede(Supersession supersession) throws IOException {
        files.supersede(supersession);
    }

    @Override
    public void checkSupersession() throws IOException {
        if (files.isSuperseded()) {
            try (DataDir directory = open();
                    TableStore store = directory.openStore()) {
                long own = LineageRecords.stored(store).id();
                if (files.supersession().filter(found -> found.history() == own).isPresent()) {
                    files.reinstate();
                }
            }
        }
    }

    @Override
    public String quotedPath() {
        return Shell.quote(settings.dataDir().toAbsolutePath().toString());
    }
}
