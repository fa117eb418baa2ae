package dev.akkad.member.peer.codec;

import dev.akkad.base.Bytes;
import dev.akkad.raft.WitnessState;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Fills records by reflection, so that a new kind or component is tested without being named. */
final class RandomRecords {
    /** Where CBOR's numbers and Java's types change their width. */
    private static final long[] EDGES = {0, 24, 1L << 8, 1L << 16, 1L << 31, 1L << 32, Long.MAX_VALUE};

    private final SplittableRandom random;

    /** One long list or value per record keeps the test quick. */
    private boolean mayBeLong = true;

    RandomRecords(long seed) {
        random = new SplittableRandom(seed);
    }

    <T> T of(Class<T> type) throws ReflectiveOperationException {
        return type.cast(value(type));
    }

    private Object value(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Collection<Object> items = generic.getRawType() == SortedSet.class ? new TreeSet<>() : new ArrayList<>();
            for (int left = size(List.of(23, 24, 255, 256)); left > 0; left--) {
                items.add(value(generic.getActualTypeArguments()[0]));
            }
            return items;
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return oneOf(plain.getEnumConstants());
        }
        if (plain.isSealed()) {
            return value(oneOf(plain.getPermittedSubclasses()));
        }
        if (plain == WitnessState.class) { // without an id it has no other field either
            WitnessState witness = (WitnessState) filled(plain);
            return witness.exists() && random.nextBoolean() ? witness : WitnessState.NONE;
        }
        return plain.isRecord() ? filled(plain) : scalar(plain);
    }

    private Object filled(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = value(components[i].getGenericType());
        }
        return type.getDeclaredConstructor(types).newInstance(values);
    }

    private Object scalar(Class<?> type) {
        if (type == long.class || type == Long.class) {
            return number();
        }
        if (type == int.class) {
            return (int) number();
        }
        if (type == boolean.class) {
            return random.nextBoolean();
        }
        if (type == String.class) {
            return "aé€".repeat(size(List.of(4, 43, 2000)));
        }
        if (type == Bytes.class) {
            byte[] bytes = new byte[size(List.of(23, 24, 255, 256, 65_535, 65_536))];
            random.nextBytes(bytes);
            return Bytes.wrap(bytes);
        }
        throw new AssertionError("no random value of " + type);
    }

    private long number() {
        long value = random.nextInt(4) == 0
                ? random.nextLong() >>> random.nextInt(Long.SIZE)
                : EDGES[random.nextInt(EDGES.length)] + random.nextInt(-1, 2);
        return random.nextBoolean() ? value : ~value;
    }

    private int size(List<Integer> edges) {
        if (mayBeLong && random.nextInt(16) == 0) {
            mayBeLong = false;
            return edges.get(random.nextInt(edges.size()));
        }
        return random.nextInt(4);
    }

    private <T> T oneOf(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
