package dev.akkad.sim.engine.rewrite;

import dev.akkad.sim.engine.threads.Border;
import dev.akkad.sim.engine.threads.Chances;
import dev.akkad.sim.engine.threads.Clocks;
import dev.akkad.sim.engine.threads.Monitors;
import dev.akkad.sim.engine.threads.Pools;
import dev.akkad.sim.engine.threads.ServiceClassLoader;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites the calls and the monitors of one method. No change needs a branch or a variable, so its frames stay. */
final class CallRewriter extends MethodVisitor {
    private static final String CLOCKS = Type.getInternalName(Clocks.class);
    private static final String CLOCK = "Ljava/time/Clock;";
    private static final String EXECUTOR = "Ljava/util/concurrent/Executor;";
    private static final String LOADER = "Ljava/lang/ClassLoader;";
    private static final Set<String> GENERATORS = Set.of("java/util/Random", "java/util/SplittableRandom");
    /** An argument that we add may be a long. */
    private static final int MORE_STACK = 2;

    private final ClassFiles files;
    private final @Nullable String usersSource;
    private final Bridges bridges;
    private int line;

    /** @param usersSource the file's name if it is the user's own */
    CallRewriter(MethodVisitor next, ClassFiles files, Bridges bridges, @Nullable String usersSource) {
        super(Opcodes.ASM9, next);
        this.files = files;
        this.bridges = bridges;
        this.usersSource = usersSource;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
        super.visitLineNumber(number, start);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
            call(Monitors.class, opcode == Opcodes.MONITORENTER ? "enter" : "exit", "(Ljava/lang/Object;)V");
        } else {
            super.visitInsn(opcode);
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? Replacements.ofClass(type) : type);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Handle replacement = Replacements.of(files, opcode, owner, name, descriptor);
        if (replacement != null) {
            if (replacement.getOwner().equals(CLOCKS)) {
                notice(owner, name);
            }
            call(replacement);
            return;
        }
        if (owner.equals("io/vertx/core/Vertx") && name.equals("vertx")) {
            if (!descriptor.startsWith("()")) {
                super.visitInsn(Opcodes.POP); // the options
            }
            call(Border.class, name, "()Ljava/lang/Object;");
            super.visitTypeInsn(Opcodes.CHECKCAST, owner);
            return;
        }
        // A channel that SimulatedGrpc has connected gets no call, and so never asks for a transport.
        if (owner.startsWith("io/grpc/") && name.equals("newClientTransport")) {
            tellBorder("refuse", "gRPC's own transport " + Border.HOW_TO_CONNECT);
        }
        if (Replacements.isRefused(files, owner, name)) {
            tellBorder("refuse", spelled(owner, name));
        }
        FutureHook hook = FutureHook.of(files, opcode, owner, name, descriptor);
        if (hook != null) {
            hook.addTo(mv);
        }
        // super.shutdown() in a pool of the user's must reach its new superclass.
        String reached = opcode == Opcodes.INVOKESPECIAL ? Replacements.ofClass(owner) : owner;
        super.visitMethodInsn(opcode, reached, name, withArgument(owner, name, descriptor), isInterface);
    }

    /** Where an overload takes a clock, seed, executor or loader: pushes ours, and returns that descriptor. */
    private String withArgument(String owner, String name, String descriptor) {
        if (name.equals("<init>") && descriptor.equals("()V") && GENERATORS.contains(owner)) {
            call(Chances.class, "seed", "()J");
            return "(J)V";
        }
        if (name.equals("<init>") && descriptor.equals("()V") && owner.equals("java/util/Date")) {
            notice(owner, name);
            call(Clocks.class, "currentTimeMillis", "()J");
            return "(J)V";
        }
        if (name.equals("now") && owner.startsWith("java/time/") && !descriptor.contains(CLOCK)) {
            notice(owner, name);
            boolean hasZone = !descriptor.startsWith("()");
            call(
                    Clocks.class,
                    hasZone ? "system" : "systemDefaultZone",
                    (hasZone ? "(Ljava/time/ZoneId;)" : "()") + CLOCK);
            return "(" + CLOCK + descriptor.substring(descriptor.indexOf(')'));
        }
        if (name.endsWith("Async") && !descriptor.contains(EXECUTOR) && isOfFuture(owner, name + descriptor)) {
            call(Pools.class, "defaultExecutor", "()" + EXECUTOR);
            return descriptor.replace(")", EXECUTOR + ")");
        }
        if (loadsServices(owner, name, descriptor)) {
            boolean hasLoader = descriptor.contains(LOADER);
            call(
                    ServiceClassLoader.class,
                    hasLoader ? "of" : "ofContext",
                    "(" + (hasLoader ? LOADER : "") + ")" + LOADER);
            return hasLoader ? descriptor : descriptor.replace(")", LOADER + ")");
        }
        return descriptor;
    }

    private static boolean loadsServices(String owner, String name, String descriptor) {
        return owner.equals("java/util/ServiceLoader")
                && name.equals("load")
                && descriptor.startsWith("(Ljava/lang/Class;");
    }

    private boolean isOfFuture(String owner, String nameAndDescriptor) {
        return owner.equals("java/util/concurrent/CompletionStage")
                || files.isSubtype(owner, "java/util/concurrent/CompletableFuture")
                        && !files.isOverridden(owner, nameAndDescriptor);
    }

    /** A method reference, such as {@code Random::new}, is a call too. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] replaced = arguments.clone();
        if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && arguments[1] instanceof Handle to
                && changes(to)) {
            replaced[1] = bridges.to(to, Type.getArgumentTypes(descriptor), line);
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, replaced);
    }

    private boolean changes(Handle method) {
        String owner = method.getOwner();
        String name = method.getName();
        return Replacements.of(files, Bridges.opcode(method), owner, name, method.getDesc()) != null
                || FutureHook.of(files, Bridges.opcode(method), owner, name, method.getDesc()) != null
                || Replacements.isRefused(files, owner, name)
                || loadsServices(owner, name, method.getDesc())
                || name.equals("<init>")
                        && (GENERATORS.contains(owner)
                                || owner.equals("java/util/Date")
                                || !Replacements.ofClass(owner).equals(owner))
                || owner.startsWith("java/") && (name.equals("now") || name.endsWith("Async"));
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        super.visitMaxs(stack + MORE_STACK, locals);
    }

    private void notice(String owner, String name) {
        if (usersSource != null) {
            tellBorder("notice", usersSource + ":" + line + " calls " + spelled(owner, name));
        }
    }

    private void tellBorder(String method, String text) {
        super.visitLdcInsn(text);
        call(Border.class, method, "(Ljava/lang/String;)V");
    }

    private static String spelled(String owner, String name) {
        String type = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
        return (name.equals("<init>") ? "new " + type : type + "." + name) + "()";
    }

    private void call(Class<?> type, String name, String descriptor) {
        call(Replacements.handle(type, name, descriptor));
    }

    private void call(Handle method) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, method.getOwner(), method.getName(), method.getDesc(), false);
    }
}
