package io.everbook.api.internal;

import java.util.Optional;

/** Finds out whether and how the application has loaded a library. This class is thread safe. */
public final class Libraries {
    private Libraries() {
    }

    /**
     * {@return the module of a class, which is not initialized; empty if the class cannot be loaded}
     *
     * @param user a class whose loader must find it.
     */
    public static Optional<Module> moduleOf(final String className, final Class<?> user) {
        try {
            return Optional.of(Class.forName(className, false, user.getClassLoader()).getModule());
        } catch (final ClassNotFoundException | NoClassDefFoundError ex) {
            return Optional.empty();
        }
    }
}
