package dev.akkad.server;

import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.member.peer.port.Inquiry;
import dev.akkad.member.peer.remote.RemoteSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.DirectoryLock;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A member's data directory during {@code akkadutl recover}. The member becomes a cluster of one, which the others
 * join. Its process may be waiting meanwhile, so the data are restored beside its files, and arrive by one rename.
 */
public record Recovery(ServerSettings settings) {

    public RestoredMember alone() {
        String urls = String.join(",", EtcdUrl.texts(settings.peer().advertiseUrls()));
        return RestoredMember.of(
                settings.name(), settings.name() + "=" + urls, settings.peer().token(), urls);
    }

    public boolean hasData() {
        return DataDir.isFounded(settings.dataDir()) && DataDir.hasLog(settings.dataDir());
    }

    /** Returns the empty directory to restore into. */
    public Path prepare() throws IOException {
        if (!Files.exists(settings.dataDir())) {
            Directories.createPrivate(settings.dataDir());
            Ownership.follow(settings.dataDir().resolve(".."), settings.dataDir());
        }
        Directories.delete(new DataDirLayout(staging()).member());
        return staging();
    }

    public void requirePublishable() throws IOException {
        if (hasData()) {
            throw new IOException(settings.dataDir() + " has got data meanwhile");
        }
        if (Files.exists(member())) {
            DirectoryLock.take(member()).close();
        }
    }

    public void publish() throws IOException {
        requirePublishable();
        Path restored = new DataDirLayout(staging()).member();
        if (Files.exists(member())) {
            Directories.delete(member());
        }
        Directories.replace(mark(), new byte[0]);
        Directories.rename(restored, member());

        Directories.sync(settings.dataDir());
    }

    public void cleanUp() throws IOException {
        Directories.delete(staging());
    }

    boolean isPending() {
        return Files.exists(mark()) && hasData();
    }

    /** Before the member's first start on the recovered data. */
    void unmark() throws IOException {
        if (Files.exists(mark())) {
            Files.delete(mark());
            Directories.sync(settings.dataDir());
        }
    }

    /** The members that answer, of all that the settings name. A process that waits without data is none. */
    public List<Sighting> sight() throws IOException {
        RemoteSettings dialling = RemoteSettings.ofUrls(
                        settings.peer().advertiseUrls().get(0).text())
                .withTls(
                        Certificates.open(settings.security()).peer(),
                        settings.peer().addressCheck());
        return Inquiry.sight(
                dialling,
                settings.peer().initialCluster().peerUrlsByName().values().stream()
                        .map(EtcdUrl::texts)
                        .toList());
    }

    private Path member() {
        return new DataDirLayout(settings.dataDir()).member();
    }

    private Path staging() {
        return settings.dataDir().resolve(".recovering");
    }

    private Path mark() {
        return settings.dataDir().resolve(".recovered");
    }
}
