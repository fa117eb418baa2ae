package dev.akkad.sim.engine.rewrite;

import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Turns a synchronized method into one whose body is a synchronized block. */
final class SynchronizedMethod extends MethodVisitor {
    private static final String THROWABLE = "java/lang/Throwable";

    private final String type;
    private final boolean isStatic;
    private final boolean hasFrames;
    private final Label begin = new Label();

    SynchronizedMethod(MethodVisitor next, String type, boolean isStatic, boolean hasFrames) {
        super(Opcodes.ASM9, next);
        this.type = type;
        this.isStatic = isStatic;
        this.hasFrames = hasFrames;
    }

    private void monitor(int opcode) {
        if (isStatic) {
            super.visitLdcInsn(Type.getObjectType(type));
        } else {
            super.visitVarInsn(Opcodes.ALOAD, 0);
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitCode() {
        super.visitCode();
        monitor(Opcodes.MONITORENTER);
        super.visitLabel(begin);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            monitor(Opcodes.MONITOREXIT);
        }
        super.visitInsn(opcode);
    }

    /** The handler comes last in the table, after the method's own. */
    @Override
    public void visitMaxs(int stack, int locals) {
        Label handler = new Label();
        super.visitTryCatchBlock(begin, handler, handler, null);
        super.visitLabel(handler);
        if (hasFrames) {
            super.visitFrame(Opcodes.F_FULL, isStatic ? 0 : 1, new Object[] {type}, 1, new Object[] {THROWABLE});
        }
        monitor(Opcodes.MONITOREXIT);
        super.visitInsn(Opcodes.ATHROW);
        super.visitMaxs(Math.max(2, stack + 1), locals);
    }
}
