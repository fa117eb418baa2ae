package dev.akkad.sim.engine.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Methods that are added to one class, each of which makes the call that a method reference names. */
final class Bridges {
    private record Bridge(Handle own, Handle target, int line) {}

    private final String type;
    private final boolean isInterface;
    private final List<Bridge> bridges = new ArrayList<>();

    Bridges(String type, boolean isInterface) {
        this.type = type;
        this.isInterface = isInterface;
    }

    static int opcode(Handle method) {
        return switch (method.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKESPECIAL;
        };
    }

    /** @param captured what the reference is bound to; a static method must take exactly those types */
    Handle to(Handle target, Type[] captured, int line) {
        Type owner = Type.getObjectType(target.getOwner());
        boolean isConstructor = target.getTag() == Opcodes.H_NEWINVOKESPECIAL;
        List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
        if (!isConstructor && target.getTag() != Opcodes.H_INVOKESTATIC) {
            parameters.add(0, captured.length > 0 ? captured[0] : owner);
        }
        String descriptor = Type.getMethodDescriptor(
                isConstructor ? owner : Type.getReturnType(target.getDesc()), parameters.toArray(Type[]::new));
        Handle own = new Handle(Opcodes.H_INVOKESTATIC, type, "reference$" + bridges.size(), descriptor, isInterface);
        bridges.add(new Bridge(own, target, line));
        return own;
    }

    /** @param rewriter rewrites the calls of the methods that it is given */
    void addTo(ClassVisitor rewriter) {
        for (Bridge bridge : bridges) {
            Handle target = bridge.target();
            MethodVisitor code = rewriter.visitMethod(
                    Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC,
                    bridge.own().getName(),
                    bridge.own().getDesc(),
                    null,
                    null);
            code.visitCode();
            Label begin = new Label();
            code.visitLabel(begin);
            code.visitLineNumber(bridge.line(), begin);
            if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
                code.visitTypeInsn(Opcodes.NEW, target.getOwner());
                code.visitInsn(Opcodes.DUP);
            }
            int slot = 0;
            for (Type parameter : Type.getArgumentTypes(bridge.own().getDesc())) {
                code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
                slot += parameter.getSize();
            }
            code.visitMethodInsn(
                    opcode(target), target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
            code.visitInsn(Type.getReturnType(bridge.own().getDesc()).getOpcode(Opcodes.IRETURN));
            code.visitMaxs(slot + 2, slot);
            code.visitEnd();
        }
    }
}
