package io.everbook.engine.freeze;

import org.agrona.UnsafeApi;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The fields of a class that a {@link Freeze} copies: all that are neither static nor transient. Thread-safe. */
final class Fields {
    private static final String ENGINE = "io.everbook.engine.";
    private static final ClassValue<Fields> OF_CLASS = new ClassValue<>() {
        @Override
        protected Fields computeValue(final Class<?> type) {
            return new Fields(type);
        }
    };

    private final Class<?> type;
    private final boolean areShared;
    private final long[] references;
    private final long[] values;
    private final int[] lengths;

    private Fields(final Class<?> type) {
        this.type = type;
        areShared = type.isRecord() || Enum.class.isAssignableFrom(type) || Number.class.isAssignableFrom(type)
            || type == String.class || Freeze.Shared.class.isAssignableFrom(type);
        final List<Field> primitives = new ArrayList<>();
        final List<Field> objects = new ArrayList<>();
        if (!areShared && !type.isArray() && !List.class.isAssignableFrom(type)
            && !Deque.class.isAssignableFrom(type)) {
            collect(primitives, objects);
        }
        references = offsets(objects);
        values = offsets(primitives);
        lengths = new int[values.length];
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = UnsafeApi.arrayIndexScale(primitives.get(i).getType().arrayType());
        }
    }

    static Fields of(final Class<?> type) {
        return OF_CLASS.get(type);
    }

    private void collect(final List<Field> primitives, final List<Field> objects) {
        if (type.isHidden() || !type.getName().startsWith(ENGINE)) {
            throw new IllegalStateException("the engine's state refers to a " + type.getName()
                + ", which cannot be copied: make that field transient");
        }
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (final Field field : owner.getDeclaredFields()) {
                if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    (field.getType().isPrimitive() ? primitives : objects).add(field);
                }
            }
        }
    }

    private static long[] offsets(final List<Field> fields) {
        final long[] offsets = new long[fields.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = UnsafeApi.objectFieldOffset(fields.get(i));
        }
        return offsets;
    }

    /** Whether objects of the class need no copy. */
    boolean areShared() {
        return areShared;
    }

    long[] references() {
        return references;
    }

    /** Returns a new object with the same primitive fields, or a new array with the same elements. */
    Object copyValues(final Object from) {
        if (type.isArray()) {
            final Object copy = Array.newInstance(type.getComponentType(), Array.getLength(from));
            System.arraycopy(from, 0, copy, 0, Array.getLength(from));
            return copy;
        }
        final Object copy = UnsafeApi.allocateInstance(type);
        for (int i = 0; i < values.length; i++) {
            final long at = values[i];
            switch (lengths[i]) {
                case Long.BYTES -> UnsafeApi.putLong(copy, at, UnsafeApi.getLong(from, at));
                case Integer.BYTES -> UnsafeApi.putInt(copy, at, UnsafeApi.getInt(from, at));
                case Short.BYTES -> UnsafeApi.putShort(copy, at, UnsafeApi.getShort(from, at));
                default -> UnsafeApi.putByte(copy, at, UnsafeApi.getByte(from, at));
            }
        }
        return copy;
    }
}
