package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;

/** A host with systemd and the Debian package. */
public final class Systemd implements HostSystem {
    private static final String USER = "akkad";

    private final UserPrincipalLookupService users = FileSystems.getDefault().getUserPrincipalLookupService();

    @Override
    public Path root() {
        return Path.of("/");
    }

    @Override
    public void requireUsable() throws IOException {
        Path units = root().resolve(Units.FOLDER);
        if (!Files.isWritable(units)) {
            throw new IOException("cannot write " + units + "; run this as root, on a host with systemd");
        }
        try {
            users.lookupPrincipalByName(USER);
        } catch (UserPrincipalNotFoundException e) {
            throw new IOException("there is no user akkad; install the Debian package first", e);
        }
    }

    @Override
    public void giveToService(Path directory) throws IOException {
        Directories.createPrivate(directory);
        PosixFileAttributeView view = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        view.setGroup(users.lookupPrincipalByGroupName(USER));
        view.setOwner(users.lookupPrincipalByName(USER));
    }

    @Override
    public long processOf(String service) throws InterruptedException {
        try {
            Process show = new ProcessBuilder("systemctl", "show", "--property=MainPID", "--value", service)
                    .redirectError(Redirect.DISCARD)
                    .start();
            String pid = new String(show.getInputStream().readAllBytes(), UTF_8).strip();
            return show.waitFor() == 0 && pid.matches("\\d{1,18}") ? Long.parseLong(pid) : UNKNOWN;
        } catch (IOException noSystemctl) {
            return UNKNOWN;
        }
    }

    @Override
    public boolean systemctl(String arguments) throws IOException, InterruptedException {
        return new ProcessBuilder(("systemctl " + arguments).split(" ", -1))
                        .inheritIO()
                        .start()
                        .waitFor()
                == 0;
    }
}
