package dev.akkad.startup.jars;

import java.lang.runtime.ObjectMethods;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * Writes out the implicit {@code equals} and {@code hashCode} of a record, with the same results.
 *
 * <p>Java assembles them from method handles at their first call, which takes milliseconds each. No archive holds them.
 */
final class PlainRecords extends ClassVisitor {
    private static final String FACTORY = Type.getInternalName(ObjectMethods.class);

    /** The factory takes the record's class and the names of its components first, then their getters. */
    private static final int COMMON_ARGUMENTS = 2;

    private static final int HASH_FACTOR = 31;
    private static final Type OBJECT = Type.getType(Object.class);
    private static final Map<Type, Class<?>> WRAPPERS = Map.of(
            Type.BOOLEAN_TYPE, Boolean.class,
            Type.BYTE_TYPE, Byte.class,
            Type.CHAR_TYPE, Character.class,
            Type.SHORT_TYPE, Short.class,
            Type.INT_TYPE, Integer.class,
            Type.LONG_TYPE, Long.class,
            Type.FLOAT_TYPE, Float.class,
            Type.DOUBLE_TYPE, Double.class);

    private boolean isChanged;

    private PlainRecords(ClassWriter writer) {
        super(Opcodes.ASM9, writer);
    }

    static byte[] rewrite(byte[] classFile) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        PlainRecords records = new PlainRecords(writer);
        ClassReader reader = new ClassReader(classFile);
        if (Type.getInternalName(Record.class).equals(reader.getSuperName())) {
            reader.accept(records, ClassReader.EXPAND_FRAMES);
        }
        return records.isChanged ? writer.toByteArray() : classFile;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, thrown);
        return name.equals("equals") || name.equals("hashCode") ? new Body(next, access, name, descriptor) : next;
    }

    /** javac's body loads the arguments, calls the factory's method, and returns its result. */
    private final class Body extends GeneratorAdapter {
        Body(MethodVisitor next, int access, String name, String descriptor) {
            super(Opcodes.ASM9, next, access, name, descriptor);
        }

        @Override
        public void visitInvokeDynamicInsn(String method, String site, Handle factory, Object... arguments) {
            if (!factory.getOwner().equals(FACTORY)) {
                super.visitInvokeDynamicInsn(method, site, factory, arguments);
                return;
            }
            isChanged = true;
            List<Handle> fields = Stream.of(arguments)
                    .skip(COMMON_ARGUMENTS)
                    .map(Handle.class::cast)
                    .toList();
            if (method.equals("equals")) {
                pop2();
                compare((Type) arguments[0], fields);
            } else {
                pop();
                hash(fields);
            }
        }

        private void compare(Type record, List<Handle> fields) {
            Label differs = new Label();
            loadArg(0);
            instanceOf(record);
            ifZCmp(EQ, differs);
            for (Handle field : fields) {
                loadThis();
                Type type = read(field);
                loadArg(0);
                checkCast(record);
                read(field);
                if (WRAPPERS.containsKey(type)) {
                    call("compare", Type.INT_TYPE, type, type);
                    ifZCmp(NE, differs);
                } else {
                    call("equals", Type.BOOLEAN_TYPE, type, type);
                    ifZCmp(EQ, differs);
                }
            }
            push(true);
            returnValue();
            mark(differs);
            Object[] locals = {record.getInternalName(), OBJECT.getInternalName()};
            visitFrame(Opcodes.F_NEW, locals.length, locals, 0, new Object[0]);
            push(false);
        }

        private void hash(List<Handle> fields) {
            push(0);
            for (Handle field : fields) {
                push(HASH_FACTOR);
                math(MUL, Type.INT_TYPE);
                loadThis();
                call("hashCode", Type.INT_TYPE, read(field));
                math(ADD, Type.INT_TYPE);
            }
        }

        /** Returns the field's type if it is primitive, else that of {@code Object}. */
        private Type read(Handle field) {
            visitFieldInsn(Opcodes.GETFIELD, field.getOwner(), field.getName(), field.getDesc());
            Type type = Type.getType(field.getDesc());
            return WRAPPERS.containsKey(type) ? type : OBJECT;
        }

        /** Calls a static method of the parameters' wrapper class, or of {@link Objects}. */
        private void call(String method, Type result, Type... parameters) {
            String owner = Type.getInternalName(WRAPPERS.getOrDefault(parameters[0], Objects.class));
            visitMethodInsn(Opcodes.INVOKESTATIC, owner, method, Type.getMethodDescriptor(result, parameters), false);
        }
    }
}
