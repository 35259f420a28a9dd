package io.everbook.testkit.process;

import io.aeron.driver.Configuration;
import io.everbook.api.JvmFlags;
import io.everbook.api.PolicyProviders;
import io.everbook.journal.Platform;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the command line of a child JVM with this process's executable, class path and Agrona bounds-check setting.
 * All JVM options are passed explicitly, because those in the manifest apply only to {@code java -jar}.
 */
public final class JavaCommand {
    private static final int NATIVE_ACCESS_FLAGS_SINCE = 24;
    private static final String BOUNDS_CHECKS_OFF = UnsafeBuffer.DISABLE_BOUNDS_CHECKS_PROP_NAME;

    private final List<String> flags = new ArrayList<>(JvmFlags.required());
    private String classPath = System.getProperty("java.class.path");
    private String otherMain;

    /** Creates a command line with this process's class path and no flag but those needed. */
    public JavaCommand() {
        flags.add("-Dchronicle.analytics.disable=true");
        flags.add("-Dchronicle.announcer.disable=true");
        final String plugins = System.getProperty(PolicyProviders.DIRECTORY_PROPERTY);
        if (plugins != null) {
            flags.add("-D" + PolicyProviders.DIRECTORY_PROPERTY + "=" + plugins);
        }
        if (Boolean.getBoolean(BOUNDS_CHECKS_OFF)) {
            flags.add("-D" + BOUNDS_CHECKS_OFF + "=true");
        }
        if (!Platform.hasFileStores()) {
            flags.add("-D" + Configuration.PERFORM_STORAGE_CHECKS_PROP_NAME + "=false");
        }
        if (Runtime.version().feature() >= NATIVE_ACCESS_FLAGS_SINCE) {
            flags.add("--enable-native-access=ALL-UNNAMED");
            flags.add("--sun-misc-unsafe-memory-access=allow");
        }
    }

    /**
     * Adds a flag.
     *
     * @param flag the flag of the Java virtual machine.
     */
    public JavaCommand flag(final String flag) {
        flags.add(flag);
        return this;
    }

    /** Returns the command with another class path. */
    public JavaCommand classPath(final String given) {
        classPath = given;
        return this;
    }

    /** Puts a directory of classes before all others. */
    public JavaCommand classPathFirst(final Path directory) {
        classPath = directory + File.pathSeparator + classPath;
        return this;
    }

    /**
     * The command line.
     *
     * @param arguments the program arguments.
     * @return the executable and its arguments.
     */
    public List<String> of(final String mainClass, final String... arguments) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.add("-cp");
        command.add(classPath);
        command.add(otherMain == null ? mainClass : otherMain);
        command.addAll(List.of(arguments));
        return command;
    }

    /** Overrides the main class, for a build in which it has another name. */
    JavaCommand main(final String name) {
        otherMain = name;
        return this;
    }
}
