package dev.akkad.sim.engine.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** The class files that a test's class loader finds, each read and rewritten once for all worlds. Thread-safe. */
public final class ClassFiles {
    private final ClassLoader loader;
    private final List<String> resetLibraries;
    private final Map<String, Lifetime> lifetimes = new ConcurrentHashMap<>();
    private final Map<String, byte[]> rewritten = new ConcurrentHashMap<>();
    private final Map<String, Header> headers = new ConcurrentHashMap<>();
    private final Map<String, Boolean> inDirectory = new ConcurrentHashMap<>();

    public ClassFiles(ClassLoader loader) {
        this.loader = loader;
        // A class of the user's in a library's package needs that library's loader, to reach what is not public.
        this.resetLibraries = Lifetime.CLIENT_LIBRARIES.stream()
                .filter(library -> loader.resources(library.replace('.', '/')).noneMatch(ClassFiles::isPlainFile))
                .toList();
    }

    ClassLoader loader() {
        return loader;
    }

    /** A class of the JDK, or one that has no file, is shared. */
    Lifetime lifetime(String name) {
        return lifetimes.computeIfAbsent(name, first -> {
            Lifetime byName = Lifetime.of(name, resetLibraries);
            return byName == Lifetime.SHARED || find(name) == null ? Lifetime.SHARED : byName;
        });
    }

    /** For a class that is not shared. */
    byte[] rewritten(String name) {
        return rewritten.computeIfAbsent(name, this::rewrite);
    }

    /** By its internal name. The fields of an interface must be final, and the JDK caches the constants of an enum. */
    boolean isReset(String type) {
        return lifetime(type.replace('/', '.')) == Lifetime.RESET
                && (header(type).access() & (Opcodes.ACC_INTERFACE | Opcodes.ACC_ENUM)) == 0;
    }

    boolean isOrExtendsReset(@Nullable String type) {
        if (type == null || lifetime(type.replace('/', '.')) == Lifetime.SHARED) {
            return false;
        }
        return isReset(type) || isOrExtendsReset(header(type).superclass());
    }

    /**
     * Whether the signature of a member that other packages can use names a reloaded class. The JVM then requires both
     * loaders to agree on that class, even if the library never loads it.
     */
    boolean exposesReloaded(String name) {
        return header(name.replace('.', '/')).exposed().stream()
                .anyMatch(type -> lifetime(type.replace('/', '.')) == Lifetime.RELOADED);
    }

    boolean isInDirectory(String name) {
        return inDirectory.computeIfAbsent(name, first -> {
            URL file = find(name);
            return file != null && isPlainFile(file);
        });
    }

    private static boolean isPlainFile(URL resource) {
        return resource.getProtocol().equals("file");
    }

    private byte[] rewrite(String name) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor types = new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, Replacements.RENAMED));
        read(name).orElseThrow().accept(new Rewriter(new StaticsRewriter(types, this), this, isInDirectory(name)), 0);
        return writer.toByteArray();
    }

    private @Nullable URL find(String name) {
        URL file = loader.getResource(name.replace('.', '/') + ".class");
        return file == null || file.getProtocol().equals("jrt") ? null : file;
    }

    private Optional<ClassReader> read(String name) {
        URL file = find(name);
        if (file == null) {
            return Optional.empty();
        }
        try (InputStream in = file.openStream()) {
            return Optional.of(new ClassReader(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** By internal names, as in {@code java/lang/Thread}. */
    boolean isSubtype(String type, String of) {
        if (type.equals(of) || of.equals("java/lang/Object")) {
            return true;
        }
        Header header = header(type);
        return header.superclass() != null && isSubtype(header.superclass(), of)
                || header.interfaces().stream().anyMatch(each -> isSubtype(each, of));
    }

    /** Whether a class outside the JDK has code for this method of {@code type}: that code is rewritten instead. */
    boolean isOverridden(String type, String nameAndDescriptor) {
        Header header = header(type);
        return !header.isOfJdk()
                && (header.methods().contains(nameAndDescriptor)
                        || header.superclass() != null && isOverridden(header.superclass(), nameAndDescriptor));
    }

    private Header header(String type) {
        return headers.computeIfAbsent(type, first -> read(type).map(Header::of).orElseGet(() -> Header.ofJdk(type)));
    }
}
