package dev.akkad.sim.engine.rewrite;

import dev.akkad.sim.engine.threads.Joins;
import dev.akkad.sim.engine.threads.Stages;
import dev.akkad.sim.engine.threads.UnseenAssertions;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A call of ours before a call of a future, by which {@link UnseenAssertions} learns of failures. It replaces an
 * operand, or, if it returns nothing, only looks at it.
 *
 * @param isBelowTop whether one more reference lies above that operand
 */
record FutureHook(Class<?> type, String name, String descriptor, boolean isBelowTop) {
    private static final String FUTURE = Type.getInternalName(Future.class);
    private static final String STAGE = Type.getInternalName(CompletionStage.class);
    private static final String COMPLETABLE = Type.getInternalName(CompletableFuture.class);
    private static final String TASK = Type.getInternalName(FutureTask.class);

    private static final Set<String> INSPECTIONS =
            Set.of("isCompletedExceptionally", "exceptionNow", "isCompletedAbnormally", "getException");
    /** How Guava's futures give a failure to the program. The names lack their start, as Guava is often shaded. */
    private static final Set<String> DELIVERIES = Set.of(
            Type.getInternalName(ExecutionException.class) + ".<init>",
            "/util/concurrent/FutureCallback.onFailure",
            "/util/concurrent/AbstractCatchingFuture.doFallback");

    private static final Set<Type> WORK = Stream.of(
                    Runnable.class,
                    Callable.class,
                    Supplier.class,
                    Consumer.class,
                    BiConsumer.class,
                    Function.class,
                    BiFunction.class)
            .map(Type::getType)
            .collect(Collectors.toSet());
    private static final Set<String> STAGE_METHODS =
            Stream.of(CompletableFuture.class.getMethods()).map(Method::getName).collect(Collectors.toSet());

    /** Null if the call needs none. */
    static @Nullable FutureHook of(ClassFiles files, int opcode, String owner, String name, String descriptor) {
        boolean inspects = opcode == Opcodes.INVOKESTATIC
                ? owner.startsWith("org/assertj/")
                        && Stream.of(FUTURE, STAGE, COMPLETABLE)
                                .anyMatch(future -> descriptor.startsWith("(L" + future + ";)"))
                : INSPECTIONS.contains(name) && descriptor.startsWith("()") && files.isSubtype(owner, FUTURE);
        if (inspects) {
            return new FutureHook(Joins.class, "inspect", "(Ljava/lang/Object;)V", false);
        }
        if (name.equals("setException")
                && descriptor.startsWith("(Ljava/lang/Throwable;)")
                && files.isSubtype(owner, FUTURE)) {
            return passingFailure("keep");
        }
        if (descriptor.contains("Ljava/lang/Throwable;)")
                && DELIVERIES.stream().anyMatch((owner + "." + name)::endsWith)) {
            return passingFailure("see");
        }
        boolean isOfStage = STAGE_METHODS.contains(name)
                && files.isSubtype(owner, STAGE)
                && !files.isOverridden(owner, name + descriptor);
        if (isOfStage && descriptor.startsWith("(Ljava/lang/Throwable;)")) {
            return passingFailure("keep");
        }
        return isOfStage || owner.equals(TASK) && name.equals("<init>")
                ? wrapping(name, Type.getArgumentTypes(descriptor))
                : null;
    }

    private static FutureHook passingFailure(String method) {
        return new FutureHook(UnseenAssertions.class, method, "(Ljava/lang/Throwable;)V", false);
    }

    /** The work is the last argument, or comes just before an executor or a result. */
    private static @Nullable FutureHook wrapping(String method, Type[] arguments) {
        int last = arguments.length - 1;
        for (int i = Math.max(0, last - 1); i <= last; i++) {
            if (WORK.contains(arguments[i]) && arguments[last].getSort() == Type.OBJECT) {
                boolean handles = method.startsWith("handle") || method.startsWith("exceptionally");
                return new FutureHook(
                        Stages.class,
                        handles ? "watchHandler" : "watch",
                        Type.getMethodDescriptor(arguments[i], arguments[i]),
                        i < last);
            }
        }
        return null;
    }

    void addTo(MethodVisitor code) {
        if (descriptor.endsWith(")V")) {
            code.visitInsn(Opcodes.DUP);
        }
        if (isBelowTop) {
            code.visitInsn(Opcodes.SWAP);
        }
        code.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(type), name, descriptor, false);
        if (isBelowTop) {
            code.visitInsn(Opcodes.SWAP);
        }
    }
}
