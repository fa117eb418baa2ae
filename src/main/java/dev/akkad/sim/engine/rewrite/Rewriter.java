package dev.akkad.sim.engine.rewrite;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Rewrites one class. */
final class Rewriter extends ClassVisitor {
    private final ClassFiles files;
    private final boolean isUsers;
    private String type = "";
    private String source = "";
    private int version;
    private Bridges bridges = new Bridges("", false);

    /** @param isUsers whether it is the user's own, who is told where it asks a clock */
    Rewriter(ClassVisitor next, ClassFiles files, boolean isUsers) {
        super(Opcodes.ASM9, next);
        this.files = files;
        this.isUsers = isUsers;
    }

    @Override
    public void visit(
            int classVersion, int access, String name, String signature, String superclass, String[] interfaces) {
        type = name;
        bridges = new Bridges(name, (access & Opcodes.ACC_INTERFACE) != 0);
        version = classVersion & 0xffff;
        // Loading a class as a constant, for a static synchronized method, came with Java 5.
        int atLeast5 = version < Opcodes.V1_5 ? Opcodes.V1_5 : classVersion;
        super.visit(atLeast5, access, name, signature, Replacements.ofClass(superclass), interfaces);
    }

    @Override
    public void visitSource(@Nullable String file, String debug) {
        source = Objects.requireNonNullElse(file, type);
        super.visitSource(file, debug);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        boolean isSynchronized = (access & Opcodes.ACC_SYNCHRONIZED) != 0 && (access & Opcodes.ACC_NATIVE) == 0;
        int plain = isSynchronized ? access & ~Opcodes.ACC_SYNCHRONIZED : access;
        MethodVisitor calls = new CallRewriter(
                super.visitMethod(plain, name, descriptor, signature, exceptions),
                files,
                bridges,
                isUsers ? source : null);
        return isSynchronized
                ? new SynchronizedMethod(calls, type, (access & Opcodes.ACC_STATIC) != 0, version >= Opcodes.V1_6)
                : calls;
    }

    @Override
    public void visitEnd() {
        bridges.addTo(this);
        super.visitEnd();
    }
}
