package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.api.internal.Libraries;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The flags that the JVM must be started with, for the libraries below: Agrona and Chronicle reach into packages of the
 * JDK. The list is the build's own. On the module path the flags name those libraries' modules.
 * Thread safe.
 */
public final class JvmFlags {
    /** Automatic modules cannot declare what they need, so the JVM must be told to load it. */
    @Internal
    public static final String ADD_MODULES = "--add-modules=ALL-MODULE-PATH,ALL-DEFAULT";

    private static final String LIST = "jvm-flags.properties";
    private static final String CHRONICLE = "net.openhft.chronicle.core.Jvm";
    /** One class of each library that uses the JDK's internals. */
    private static final List<String> LIBRARIES = List.of("org.agrona.DirectBuffer", CHRONICLE,
        "net.openhft.chronicle.bytes.Byteable", "net.openhft.chronicle.map.MapEntry",
        "net.openhft.compiler.CompilerUtils");
    /** One class of each explicit module that Chronicle needs. */
    private static final List<String> CHRONICLE_NEEDS = List.of("org.slf4j.Logger", "sun.misc.Unsafe", "java.sql.Date");

    private JvmFlags() {
    }

    /**
     * Every flag the JVM must be started with, such as {@code --add-opens=java.base/java.lang=ALL-UNNAMED}.
     *
     * @return the flags, opens before exports.
     */
    public static List<String> required() {
        final List<String> flags = flags((module, name) -> true, (module, name) -> true);
        if (isOnModulePath()) {
            flags.add(ADD_MODULES);
        }
        return flags;
    }

    /**
     * The required flags that this JVM was started without. A package of a module that this JVM does not have needs no
     * flag.
     *
     * @return the flags, empty if none is missing.
     */
    public static List<String> missing() {
        final List<Module> users = users();
        final List<String> flags = flags(
            (module, name) -> find(module).filter(m -> !users.stream().allMatch(u -> m.isOpen(name, u))).isPresent(),
            (module, name) ->
                find(module).filter(m -> !users.stream().allMatch(u -> m.isExported(name, u))).isPresent());
        if (isOnModulePath() && moduleOf(CHRONICLE).isPresent()
            && CHRONICLE_NEEDS.stream().anyMatch(name -> moduleOf(name).isEmpty())) {
            flags.add(ADD_MODULES);
        }
        return flags;
    }

    /**
     * Refuses to go on without the required flags.
     *
     * @throws EverbookException naming every flag that is missing.
     */
    public static void require() {
        final List<String> missing = missing();
        if (!missing.isEmpty()) {
            throw new EverbookException(EverbookException.Category.FATAL,
                "start the JVM with " + String.join(" ", missing) + (isOnModulePath() ? " (on the module path,"
                + " ALL-UNNAMED does not cover libraries that are modules)" : " (with java -jar, Add-Opens and"
                + " Add-Exports in the jar's manifest have the same effect)"));
        }
    }

    private static List<String> flags(
        final BiPredicate<String, String> opens, final BiPredicate<String, String> exports) {
        final Properties list = list();
        final List<String> flags = new ArrayList<>();
        addFlags(flags, "--add-opens=", list.getProperty("opens"), opens);
        addFlags(flags, "--add-exports=", list.getProperty("exports"), exports);
        return flags;
    }

    private static void addFlags(
        final List<String> flags,
        final String option,
        final String packages,
        final BiPredicate<String, String> wanted) {
        final String targets = users().stream().map(user -> user.isNamed() ? user.getName() : "ALL-UNNAMED")
            .distinct().collect(Collectors.joining(","));
        for (final String entry : packages.split(" ")) {
            final int slash = entry.indexOf('/');
            if (wanted.test(entry.substring(0, slash), entry.substring(slash + 1))) {
                flags.add(option + entry + '=' + targets);
            }
        }
    }

    private static boolean isOnModulePath() {
        return JvmFlags.class.getModule().isNamed();
    }

    private static List<Module> users() {
        return LIBRARIES.stream().flatMap(name -> moduleOf(name).stream()).toList();
    }

    private static Optional<Module> moduleOf(final String className) {
        return Libraries.moduleOf(className, JvmFlags.class);
    }

    private static Optional<Module> find(final String module) {
        return ModuleLayer.boot().findModule(module);
    }

    private static Properties list() {
        final Properties list = new Properties();
        try (InputStream in = JvmFlags.class.getResourceAsStream(LIST)) {
            list.load(in);
            return list;
        } catch (final IOException e) {
            throw new EverbookException(EverbookException.Category.FATAL,
                "cannot read " + LIST + " from the everbook-api jar", e);
        }
    }
}
