package dev.akkad.store.directory;

import static dev.akkad.store.level.Tenancy.own;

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

/** Keeps tools run by root from leaving files that the member's own user cannot open. */
public final class Ownership {
    private static final String USER = "unix:uid";
    private static final String GROUP = "unix:gid";

    private Ownership() {}

    /** Gives root's files in {@code tree} to the owner of {@code model}. Does nothing unless run by root. */
    public static void follow(Path model, Path tree) throws IOException {
        if (!isRoot() || !Files.exists(model) || isOwnedByRoot(model.toRealPath())) {
            return;
        }
        Object user = Files.getAttribute(model, USER);
        Object group = Files.getAttribute(model, GROUP);
        try (Stream<Path> walk = Files.walk(tree)) {
            // Children first: once a directory has a new owner, that user could plant links in it.
            for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
                if (isOwnedByRoot(path)) {
                    Files.setAttribute(own(path), GROUP, group, LinkOption.NOFOLLOW_LINKS);
                    Files.setAttribute(path, USER, user, LinkOption.NOFOLLOW_LINKS);
                }
            }
        } catch (FileSystemException e) {
            // Root without the right to chown, as in a container without capabilities. The files are still intact.
        }
    }

    /** The chown command to suggest if root still owns the data directory and the service user exists. */
    public static Optional<String> advice(Path directory) throws IOException {
        return isRoot() && hasServiceUser() && isOwnedByRoot(new DataDirLayout(directory).member())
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

    private static boolean isOwnedByRoot(Path path) throws IOException {
        return Files.getAttribute(path, USER, LinkOption.NOFOLLOW_LINKS).equals(0);
    }
}
