package io.everbook.testkit.patch;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/**
 * Gives hooks access to the members of a patched object. A missing member throws {@link LinkageError}, which no run
 * counts as a detected bug.
 */
public final class Internals {
    private Internals() {
    }

    /**
     * Reads a field that the class of the owner declares.
     *
     * @param owner the patched object, or one of its parts.
     * @return its value, boxed if it is primitive.
     */
    public static Object field(final Object owner, final String name) {
        try {
            final Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (final ReflectiveOperationException ex) {
            throw new LinkageError(owner.getClass().getName() + " has no field " + name, ex);
        }
    }

    /**
     * Calls a method that the class of the owner declares, and does not overload.
     *
     * @param owner the patched object, or one of its parts.
     * @param arguments boxed if they are primitive.
     * @return its result, boxed if it is primitive.
     */
    public static Object call(final Object owner, final String name, final Object... arguments) {
        try {
            final Method method = Stream.of(owner.getClass().getDeclaredMethods())
                .filter(each -> each.getName().equals(name)).findAny().orElseThrow(NoSuchMethodException::new);
            method.setAccessible(true);
            return method.invoke(owner, arguments);
        } catch (final InvocationTargetException ex) {
            if (ex.getCause() instanceof Error error) {
                throw error;
            }
            throw ex.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(ex);
        } catch (final ReflectiveOperationException | IllegalArgumentException ex) {
            throw new LinkageError(owner.getClass().getName() + " has no method " + name + " for "
                + arguments.length + " arguments", ex);
        }
    }
}
