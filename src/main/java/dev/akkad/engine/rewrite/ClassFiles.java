package dev.akkad.engine.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** The class files that a test's class loader finds, each read and rewritten once for all worlds. Thread-safe. */
public final class ClassFiles {
    /** What a class extends and declares. Of the JDK's classes, only what they extend. */
    private record Header(boolean isOfJdk, @Nullable String superclass, List<String> interfaces, Set<String> methods) {}

    private static final Header UNKNOWN = new Header(true, null, List.of(), Set.of());

    private final ClassLoader loader;
    private final Map<String, Optional<byte[]>> rewritten = new ConcurrentHashMap<>();
    private final Map<String, Header> headers = new ConcurrentHashMap<>();
    private final Map<String, Boolean> inDirectory = new ConcurrentHashMap<>();

    public ClassFiles(ClassLoader loader) {
        this.loader = loader;
    }

    ClassLoader loader() {
        return loader;
    }

    /** Null for a class of the JDK, or one that has no file. */
    byte @Nullable [] rewritten(String name) {
        return rewritten.computeIfAbsent(name, this::rewrite).orElse(null);
    }

    boolean isInDirectory(String name) {
        return inDirectory.computeIfAbsent(name, first -> {
            URL file = find(name);
            return file != null && file.getProtocol().equals("file");
        });
    }

    private Optional<byte[]> rewrite(String name) {
        return read(name).map(reader -> {
            ClassWriter writer = new ClassWriter(0);
            SimpleRemapper types = new SimpleRemapper(Opcodes.ASM9, Replacements.RENAMED);
            reader.accept(new Rewriter(new ClassRemapper(writer, types), this, isInDirectory(name)), 0);
            return writer.toByteArray();
        });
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
        return headers.computeIfAbsent(
                type, first -> read(type).map(ClassFiles::header).orElseGet(() -> ofJdk(type)));
    }

    private static Header header(ClassReader reader) {
        Set<String> methods = new HashSet<>();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        if ((access & Opcodes.ACC_ABSTRACT) == 0) {
                            methods.add(name + descriptor);
                        }
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        return new Header(false, reader.getSuperName(), List.of(reader.getInterfaces()), methods);
    }

    /** By reflection, because ASM may not read the class files of a newer JDK. */
    private static Header ofJdk(String type) {
        try {
            Class<?> found = Class.forName(type.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
            return new Header(
                    true,
                    found.getSuperclass() == null ? null : Type.getInternalName(found.getSuperclass()),
                    Stream.of(found.getInterfaces()).map(Type::getInternalName).toList(),
                    Set.of());
        } catch (ClassNotFoundException e) {
            return UNKNOWN; // an optional dependency that the test does not have
        }
    }
}
