package dev.akkad.build;

import java.io.Serializable;
import java.lang.invoke.CallSite;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes one class create its lambdas with {@code metafactory} instead of {@code altMetafactory}.
 *
 * <p>Java 25's archive holds only the former. Scala uses the latter for every lambda, and javac for Akka's serializable
 * interfaces, so a member would generate 600 classes at each start. A rewritten lambda answers every call as before,
 * but refuses Java serialization, which is off in members.
 */
final class PlainLambdas extends ClassVisitor {
    private static final String FACTORY = Type.getInternalName(LambdaMetafactory.class);
    private static final MethodType PLAIN_TYPE = MethodType.methodType(
            CallSite.class,
            MethodHandles.Lookup.class,
            String.class,
            MethodType.class,
            MethodType.class,
            MethodHandle.class,
            MethodType.class);
    private static final Handle PLAIN =
            new Handle(Opcodes.H_INVOKESTATIC, FACTORY, "metafactory", PLAIN_TYPE.toMethodDescriptorString(), false);
    /** Both factories take these arguments first. The flags follow, then the markers and the bridges. */
    private static final int COMMON_ARGUMENTS = 3;

    private boolean isChanged;

    private PlainLambdas(ClassWriter writer) {
        super(Opcodes.ASM9, writer);
    }

    /** The interfaces of the class's lambdas must be on the class path. */
    static byte[] rewrite(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        // Keeps the constant pool, to which Scala's own attributes refer.
        ClassWriter writer = new ClassWriter(reader, 0);
        PlainLambdas lambdas = new PlainLambdas(writer);
        reader.accept(lambdas, 0);
        return lambdas.isChanged ? writer.toByteArray() : classFile;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, thrown)) {
            @Override
            public void visitInvokeDynamicInsn(String method, String site, Handle factory, Object... arguments) {
                if (factory.getOwner().equals(FACTORY)
                        && factory.getName().equals("altMetafactory")
                        && canBePlain(load(Type.getReturnType(site)), method, List.of(arguments))) {
                    isChanged = true;
                    super.visitInvokeDynamicInsn(method, site, PLAIN, Arrays.copyOf(arguments, COMMON_ARGUMENTS));
                } else {
                    super.visitInvokeDynamicInsn(method, site, factory, arguments);
                }
            }
        };
    }

    private static boolean canBePlain(Class<?> implemented, String name, List<Object> arguments) {
        int flags = (Integer) arguments.get(COMMON_ARGUMENTS);
        // Scala marks its functions unasked. Elsewhere the flag comes from a cast, which must still succeed.
        boolean isCastToSerializable = (flags & LambdaMetafactory.FLAG_SERIALIZABLE) != 0
                && !Serializable.class.isAssignableFrom(implemented)
                && !implemented.getName().startsWith("scala.");
        if (isCastToSerializable || (flags & LambdaMetafactory.FLAG_MARKERS) != 0) {
            return false;
        }
        // No code can name a lambda's class, so only a bridge that its interface declares or inherits can be called.
        List<Object> bridges = arguments.subList(COMMON_ARGUMENTS + 1, arguments.size());
        return Stream.of(implemented.getMethods())
                .noneMatch(method -> method.getName().equals(name) && bridges.contains(Type.getType(method)));
    }

    private static Class<?> load(Type type) {
        try {
            return Class.forName(type.getClassName(), false, PlainLambdas.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new TypeNotPresentException(type.getClassName(), e);
        }
    }
}
