package dev.akkad.member.system;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * Hides the files that an actor system would read in vain at its start. Akka has no setting for that.
 *
 * <p>It reads the manifest of every jar to compare its modules' versions, which our build fixes, and thereby verifies
 * the signed jars. It also parses every {@code reference.conf}, and creates the serializers that they name.
 */
final class HiddenResources extends ClassLoader {
    static final ClassLoader FOR_LOCAL = new HiddenResources(true);
    static final ClassLoader FOR_REMOTING = new HiddenResources(false);

    private static final Pattern REMOTING =
            Pattern.compile("/(akka-(cluster|coordination|distributed-data|persistence-query|remote|stream)|ssl-config)"
                    + "[^/]*!/reference.conf$");

    private final boolean hidesRemoting;

    private HiddenResources(boolean hidesRemoting) {
        super(HiddenResources.class.getClassLoader());
        this.hidesRemoting = hidesRemoting;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (name.equals(JarFile.MANIFEST_NAME)) {
            return Collections.emptyEnumeration();
        }
        List<URL> found = Collections.list(super.getResources(name));
        found.removeIf(url -> hidesRemoting && REMOTING.matcher(url.getPath()).find());
        return Collections.enumeration(found);
    }
}
