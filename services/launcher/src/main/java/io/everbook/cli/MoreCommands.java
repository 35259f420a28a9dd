package io.everbook.cli;

import java.util.Collection;

/**
 * A service through which another jar adds commands to the launcher. It is loaded with {@link java.util.ServiceLoader}.
 */
public interface MoreCommands {
    /** {@return the picocli command classes, each with a no-argument constructor} */
    Collection<Class<?>> classes();
}
