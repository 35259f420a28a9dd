package io.everbook.testkit.verify.simulation;

import io.everbook.testkit.patch.Patches;

import java.util.stream.Stream;

/**
 * Loads a second copy of the protocol and of the simulator, in which the method of each {@link Rule} calls
 * {@link Rule#decide}, and some methods call {@link FaultyResults}. The product therefore needs neither counters nor
 * switches. Creating the loader fails if one of these methods is missing.
 */
final class RuleLoader extends ClassLoader {
    static final String PROTOCOL = "io.everbook.site.protocol.";
    private static final String SIMULATOR = RuleLoader.class.getPackageName() + ".";

    private final Patches patches =
        new Patches(Stream.concat(Stream.of(Rule.values()).map(Rule::patch), FaultyResults.patches()).toList());

    RuleLoader() {
        super("rules", RuleLoader.class.getClassLoader());
    }

    /** Whether the caller belongs to such a copy. */
    static boolean isActive() {
        return "rules".equals(RuleLoader.class.getClassLoader().getName());
    }

    @Override
    protected synchronized Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PROTOCOL) && !name.startsWith(SIMULATOR)) {
            return super.loadClass(name, resolve);
        }
        final Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(final String name) {
        final byte[] bytes = patches.bytesOf(name);
        return defineClass(name, bytes, 0, bytes.length);
    }
}
