package dev.akkad.sim.engine.threads;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The private fields and methods of the JDK's objects, by name. Members of a user's subclass are ignored. */
final class JdkInternals {
    private record Name(Class<?> type, String member) {}

    private static final Map<Name, Field> FIELDS = new ConcurrentHashMap<>();
    private static final Map<Name, Method> METHODS = new ConcurrentHashMap<>();

    private JdkInternals() {}

    /** By Unsafe, so that users need no {@code --add-opens}. Reflection avoids javac's warning about the class. */
    static MethodHandles.Lookup trustedLookup() throws ReflectiveOperationException {
        Object unsafe = unsafe();
        Class<?> type = unsafe.getClass();
        Field lookup = MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP");
        return (MethodHandles.Lookup) type.getMethod("getObject", Object.class, long.class)
                .invoke(
                        unsafe,
                        type.getMethod("staticFieldBase", Field.class).invoke(unsafe, lookup),
                        type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, lookup));
    }

    private static Object unsafe() throws ReflectiveOperationException {
        Field instance = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        return instance.get(null);
    }

    /** A shallow copy, made without a constructor. What it inherits from the JDK it takes from {@code ofSuperclass}. */
    @SuppressWarnings("unchecked")
    static <T> T copy(T original, T ofSuperclass) {
        try {
            Object copy = call(unsafe(), "allocateInstance", original.getClass());
            for (Class<?> type = original.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        open(field).set(copy, field.get(type.isInstance(ofSuperclass) ? ofSuperclass : original));
                    }
                }
            }
            return (T) copy;
        } catch (Throwable e) {
            throw unusable("Unsafe.allocateInstance", e);
        }
    }

    static Object get(Object target, String field) {
        return Objects.requireNonNull(getOrNull(target, field), field);
    }

    static @Nullable Object getOrNull(Object target, String field) {
        try {
            return field(target, field).get(target);
        } catch (IllegalAccessException e) {
            throw unusable(field, e);
        }
    }

    static void set(Object target, String field, @Nullable Object value) {
        try {
            field(target, field).set(target, value);
        } catch (IllegalAccessException e) {
            throw unusable(field, e);
        }
    }

    /** For a method without overloads. */
    static Object call(Object target, String method, @Nullable Object... arguments) {
        try {
            return METHODS.computeIfAbsent(name(target, method), name -> find(name, Class::getDeclaredMethods))
                    .invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw unusable(method, e);
        }
    }

    private static Field field(Object target, String field) {
        return FIELDS.computeIfAbsent(name(target, field), name -> find(name, Class::getDeclaredFields));
    }

    private static Name name(Object target, String member) {
        Class<?> type = target.getClass();
        while (type.getClassLoader() != null) {
            type = type.getSuperclass();
        }
        return new Name(type, member);
    }

    private static <T extends AccessibleObject & Member> T find(Name name, Function<Class<?>, T[]> declared) {
        try {
            T found = Stream.<Class<?>>iterate(name.type(), Objects::nonNull, Class::getSuperclass)
                    .flatMap(type -> Stream.of(declared.apply(type)))
                    .filter(member -> member.getName().equals(name.member()))
                    .findFirst()
                    .orElseThrow();
            return open(found);
        } catch (Throwable e) {
            throw unusable(name.type().getName() + "." + name.member(), e);
        }
    }

    private static <T extends AccessibleObject> T open(T member) throws Throwable {
        trustedLookup()
                .findSetter(AccessibleObject.class, "override", boolean.class)
                .invoke(member, true);
        return member;
    }

    private static IllegalStateException unusable(String member, Throwable cause) {
        return new IllegalStateException(
                "akkad cannot use " + member + " of Java " + Runtime.version() + "; it is tested on Java 25", cause);
    }
}
