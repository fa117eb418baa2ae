package dev.akkad.sim.engine.rewrite;

import dev.akkad.sim.engine.threads.Statics;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Lets a class of the {@link LibraryLoader} initialize itself once in each world. The class gets the method below. Its
 * constructors and static methods call that first, and so does every class before it uses one of the static fields.
 *
 * <pre>
 * public static void akkad$initialize() {
 *     if (Statics.begin(akkad$statics)) {
 *         try {
 *             field = null; // each static field
 *             Superclass.akkad$initialize();
 *             akkad$clinit(); // the former static initializer
 *         } catch (Throwable failure) {
 *             throw Statics.fail(failure, akkad$statics);
 *         }
 *     }
 * }
 * </pre>
 */
final class StaticsRewriter extends ClassVisitor {
    private static final String GUARD = "akkad$initialize";
    private static final String STATE = "akkad$statics";
    private static final String STATICS = Type.getInternalName(Statics.class);
    private static final String OF_STATICS = Type.getDescriptor(Statics.class);
    private static final String THROWABLE = Type.getInternalName(Throwable.class);
    private static final int ADDED = Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;

    private record Field(String name, String descriptor) {}

    private final ClassFiles files;
    private final List<Field> fields = new ArrayList<>();
    private String type = "";
    private String superclass = "";
    private boolean isReset;
    private boolean hasInitializer;

    StaticsRewriter(ClassVisitor next, ClassFiles files) {
        super(Opcodes.ASM9, next);
        this.files = files;
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        type = name;
        superclass = parent;
        isReset = files.isReset(name);
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public FieldVisitor visitField(
            int access, String name, String descriptor, String signature, @Nullable Object constant) {
        if (!isReset || (access & Opcodes.ACC_STATIC) == 0 || constant != null) {
            return super.visitField(access, name, descriptor, signature, constant);
        }
        fields.add(new Field(name, descriptor));
        return super.visitField(access & ~Opcodes.ACC_FINAL, name, descriptor, signature, null);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        if (isReset && name.equals("<clinit>")) {
            hasInitializer = true;
            return new Guards(addMethod(Opcodes.ACC_PRIVATE, Statics.INITIALIZER), true);
        }
        boolean initializes = name.equals("<init>") || (access & Opcodes.ACC_STATIC) != 0;
        return new Guards(super.visitMethod(access, name, descriptor, signature, exceptions), isReset && initializes);
    }

    @Override
    public void visitEnd() {
        if (isReset) {
            super.visitField(ADDED | Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL, STATE, OF_STATICS, null, null)
                    .visitEnd();
            addRealInitializer();
            addGuard();
        }
        super.visitEnd();
    }

    private MethodVisitor addMethod(int access, String name) {
        return super.visitMethod(ADDED | access, name, "()V", null, null);
    }

    private void addRealInitializer() {
        MethodVisitor code = addMethod(0, "<clinit>");
        code.visitCode();
        code.visitLdcInsn(Type.getObjectType(type));
        code.visitMethodInsn(Opcodes.INVOKESTATIC, STATICS, "of", "(Ljava/lang/Class;)" + OF_STATICS, false);
        code.visitFieldInsn(Opcodes.PUTSTATIC, type, STATE, OF_STATICS);
        call(code, type, GUARD);
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(1, 0);
        code.visitEnd();
    }

    private void addGuard() {
        Label begin = new Label();
        Label end = new Label();
        Label failed = new Label();
        MethodVisitor code = addMethod(Opcodes.ACC_PUBLIC, GUARD);
        code.visitCode();
        code.visitTryCatchBlock(begin, failed, failed, THROWABLE);
        code.visitFieldInsn(Opcodes.GETSTATIC, type, STATE, OF_STATICS);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, STATICS, "begin", "(" + OF_STATICS + ")Z", false);
        code.visitJumpInsn(Opcodes.IFEQ, end);

        code.visitLabel(begin);
        for (Field field : fields) {
            code.visitInsn(zero(field.descriptor()));
            code.visitFieldInsn(Opcodes.PUTSTATIC, type, field.name(), field.descriptor());
        }
        if (files.isOrExtendsReset(superclass)) {
            call(code, superclass, GUARD);
        }
        if (hasInitializer) {
            call(code, type, Statics.INITIALIZER);
        }
        code.visitLabel(end);
        code.visitFrame(Opcodes.F_NEW, 0, null, 0, null);
        code.visitInsn(Opcodes.RETURN);

        code.visitLabel(failed);
        code.visitFrame(Opcodes.F_NEW, 0, null, 1, new Object[] {THROWABLE});
        code.visitFieldInsn(Opcodes.GETSTATIC, type, STATE, OF_STATICS);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                STATICS,
                "fail",
                "(L" + THROWABLE + ";" + OF_STATICS + ")Ljava/lang/Error;",
                false);
        code.visitInsn(Opcodes.ATHROW);
        code.visitMaxs(2, 0);
        code.visitEnd();
    }

    private static int zero(String descriptor) {
        return switch (Type.getType(descriptor).getSort()) {
            case Type.OBJECT, Type.ARRAY -> Opcodes.ACONST_NULL;
            case Type.LONG -> Opcodes.LCONST_0;
            case Type.FLOAT -> Opcodes.FCONST_0;
            case Type.DOUBLE -> Opcodes.DCONST_0;
            default -> Opcodes.ICONST_0;
        };
    }

    private static void call(MethodVisitor code, String owner, String name) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, "()V", false);
    }

    /** Adds the calls of the guards to one method. */
    private final class Guards extends MethodVisitor {
        private final boolean initializesOwnClass;

        Guards(MethodVisitor next, boolean initializesOwnClass) {
            super(Opcodes.ASM9, next);
            this.initializesOwnClass = initializesOwnClass;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (initializesOwnClass) {
                call(mv, type, GUARD);
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
            boolean isInitialized = initializesOwnClass && owner.equals(type);
            if (isStatic && !isInitialized && files.isOrExtendsReset(owner)) {
                call(mv, owner, GUARD);
            }
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }
    }
}
