package dev.akkad.build;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Removes from a Scala class what only compilers and debuggers read: the class-data archive would keep it resident.
 * Line numbers stay. Apply {@link PlainLambdas} first, because lambdas can no longer be deserialized.
 */
final class BareScala extends ClassVisitor {
    private boolean isScala;

    private BareScala(ClassWriter writer) {
        super(Opcodes.ASM9, writer);
    }

    static byte[] rewrite(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0); // with a new constant pool
        BareScala bare = new BareScala(writer);
        new ClassReader(classFile).accept(bare, 0);
        return bare.isScala ? writer.toByteArray() : classFile;
    }

    /** Drops those that the JVM does not know. */
    @Override
    public void visitAttribute(Attribute attribute) {
        isScala |= attribute.type.startsWith("Scala");
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean isVisible) {
        return descriptor.startsWith("Lscala/reflect/Scala") ? null : super.visitAnnotation(descriptor, isVisible);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] thrown) {
        if (name.equals("$deserializeLambda$")) {
            return null;
        }
        return new MethodVisitor(api, super.visitMethod(access, name, descriptor, null, thrown)) {
            @Override
            public void visitParameter(String parameter, int flags) {}

            @Override
            public void visitLocalVariable(
                    String variable, String type, String generic, Label start, Label end, int index) {}
        };
    }
}
