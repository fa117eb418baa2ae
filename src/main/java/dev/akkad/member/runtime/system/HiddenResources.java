package dev.akkad.member.runtime.system;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarFile;

/**
 * Hides the files that an actor system would read in vain at its start. Akka has no setting for that.
 *
 * <p>It reads the manifest of every jar to compare its modules' versions, which our build fixes, and thereby verifies
 * the signed jars. It also parses every {@code reference.conf}, only to validate a configuration that contains them.
 */
public final class HiddenResources extends ClassLoader {
    public static final ClassLoader LOADER = new HiddenResources(HiddenResources.class.getClassLoader());

    public HiddenResources(ClassLoader parent) {
        super(parent);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        boolean isHidden = name.equals(JarFile.MANIFEST_NAME) || name.equals("reference.conf");
        return isHidden ? Collections.emptyEnumeration() : super.getResources(name);
    }
}
