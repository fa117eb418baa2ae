package dev.akkad.server;

import dev.akkad.member.port.Inquiry;
import dev.akkad.member.port.Probe;
import dev.akkad.member.remote.RemoteSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.DirectoryLock;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A member's data directory during {@code akkadutl recover}. The member becomes a cluster of one, which the others
 * join. Its process may be waiting meanwhile, so the data are restored beside its files, and arrive by one rename.
 */
public record Recovery(ServerSettings settings) {

    private static final int CONNECT_MILLIS = 3_000;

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
        requireNoOtherMember();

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

    /** Before the first start, because the cluster may have been recovered on a second host since. */
    void confirm() throws IOException {
        if (isPending()) {
            requireNoOtherMember(true);
        }
        if (Files.exists(mark())) {
            Files.delete(mark());
            Directories.sync(settings.dataDir());
        }
    }

    /** A process that waits without data is no member. One that listens and does not answer may be one. */
    public void requireNoOtherMember() throws IOException {
        requireNoOtherMember(false);
    }

    private void requireNoOtherMember(boolean isStarting) throws IOException {
        RemoteSettings dialling = RemoteSettings.ofUrls(
                        settings.peer().advertiseUrls().get(0).text())
                .withTls(
                        Certificates.open(settings.security()).peer(),
                        settings.peer().addressCheck());
        List<String> found = new ArrayList<>();
        Inquiry.withProbe(
                dialling,
                probe -> settings.peer().initialCluster().peerUrlsByName().forEach((name, urls) -> {
                    if (urls.stream().anyMatch(Recovery::listens)) {
                        describe(probe, urls, isStarting && name.equals(settings.name()))
                                .ifPresent(state -> found.add(name + state));
                    }
                }));
        if (!found.isEmpty()) {
            throw new IOException("a recovered cluster must be the only one, but " + String.join(", and ", found));
        }
    }

    /** A proxy, such as Docker's, listens at the own URL even while this member does not. */
    private static Optional<String> describe(Probe probe, List<EtcdUrl> urls, boolean isOwn) {
        Optional<Probe.Responder> responder =
                probe.responder(EtcdUrl.texts(urls)).or(() -> probe.responder(EtcdUrl.texts(urls)));
        return responder.isEmpty() && !isOwn
                ? Optional.of(" listens and does not answer")
                : responder.filter(other -> other.identity().memberId() != 0).map(member -> " runs as a member");
    }

    private static boolean listens(EtcdUrl url) {
        if (url.isUnix()) {
            return Files.exists(Path.of(url.address()));
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(url.host(), url.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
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
