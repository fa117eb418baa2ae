package dev.akkad.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** A tool that root runs must not leave files that the member's own user cannot open. */
public final class Ownership {
    private static final String USER = "unix:uid";
    private static final String GROUP = "unix:gid";

    private Ownership() {}

    /** Gives what root owns in {@code tree} to the owner of {@code model}. Only root can. */
    static void follow(Path model, Path tree) throws IOException {
        if (!isRoot() || !Files.exists(model) || isRoots(model.toRealPath())) {
            return;
        }
        Object user = Files.getAttribute(model, USER);
        Object group = Files.getAttribute(model, GROUP);
        try (Stream<Path> walk = Files.walk(tree)) {
            // A directory after what is in it: its new owner could put links there.
            for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
                if (isRoots(path)) {
                    Files.setAttribute(path, GROUP, group, LinkOption.NOFOLLOW_LINKS);
                    Files.setAttribute(path, USER, user, LinkOption.NOFOLLOW_LINKS);
                }
            }
        } catch (FileSystemException e) {
            // A root that may not give files away, as in a container without capabilities: they are whole anyway.
        }
    }

    /** What to type if a data directory is still root's on a machine that has the service's user. */
    public static Optional<String> advice(Path directory) throws IOException {
        return isRoot() && hasServiceUser() && isRoots(new DataDirLayout(directory).member())
                ? Optional.of("only root can read it; for a service of the user akkad: chown -R akkad: " + directory)
                : Optional.empty();
    }

    private static boolean hasServiceUser() throws IOException {
        try {
            FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName("akkad");
            return true;
        } catch (UserPrincipalNotFoundException e) {
            return false;
        }
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static boolean isRoots(Path path) throws IOException {
        return Files.getAttribute(path, USER, LinkOption.NOFOLLOW_LINKS).equals(0);
    }
}
