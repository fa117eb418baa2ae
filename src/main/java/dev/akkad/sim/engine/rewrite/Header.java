package dev.akkad.sim.engine.rewrite;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * What a class extends and declares, by internal names. Of the JDK's classes, only what they extend.
 *
 * @param methods the names and descriptors of those that are not abstract
 * @param exposed the types in the signatures of its public and protected members
 */
record Header(
        boolean isOfJdk,
        int access,
        @Nullable String superclass,
        List<String> interfaces,
        Set<String> methods,
        Set<String> exposed) {
    private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^;]+);");

    static Header of(ClassReader reader) {
        Set<String> methods = new HashSet<>();
        Set<String> exposed = new HashSet<>();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable FieldVisitor visitField(
                            int access, String name, String descriptor, String signature, Object constant) {
                        expose(access, descriptor);
                        return null;
                    }

                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        expose(access, descriptor);
                        if ((access & Opcodes.ACC_ABSTRACT) == 0) {
                            methods.add(name + descriptor);
                        }
                        return null;
                    }

                    private void expose(int access, String descriptor) {
                        if ((access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0) {
                            CLASS_IN_DESCRIPTOR
                                    .matcher(descriptor)
                                    .results()
                                    .forEach(type -> exposed.add(type.group(1)));
                        }
                    }
                },
                ClassReader.SKIP_CODE);
        return new Header(
                false, reader.getAccess(), reader.getSuperName(), List.of(reader.getInterfaces()), methods, exposed);
    }

    /** By reflection, because ASM may not read the class files of a newer JDK. */
    static Header ofJdk(String type) {
        try {
            Class<?> found = Class.forName(type.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
            return ofJdk(
                    found.getSuperclass() == null ? null : Type.getInternalName(found.getSuperclass()),
                    Stream.of(found.getInterfaces()).map(Type::getInternalName).toList());
        } catch (ClassNotFoundException e) {
            return ofJdk(null, List.of()); // an optional dependency that the test does not have
        }
    }

    private static Header ofJdk(@Nullable String superclass, List<String> interfaces) {
        return new Header(true, 0, superclass, interfaces, Set.of(), Set.of());
    }
}
