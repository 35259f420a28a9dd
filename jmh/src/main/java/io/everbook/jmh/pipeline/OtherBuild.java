package io.everbook.jmh.pipeline;

import io.everbook.api.Durability;
import io.everbook.api.EverbookException;
import io.everbook.jmh.engine.CyclicFlow;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Links a copy of {@link EverbookPipeline} with the classes and libraries of another build's everbook.jar. The other
 * classes of the benchmark are shared, so the same compiled code sends the commands of both builds.
 */
final class OtherBuild extends URLClassLoader {
    private static final String PIPELINE = EverbookPipeline.class.getName();
    private static final int PROBE_COMMANDS = 1_000;

    private final Path parent;
    private final boolean syncs;

    private OtherBuild(final Path jar, final Path parent, final boolean syncs) throws IOException {
        super(new URL[] {jar.toUri().toURL()}, getPlatformClassLoader());
        this.parent = parent;
        this.syncs = syncs;
    }

    /** Loads the other build, and shows in a short round that it works. */
    static OtherBuild load(final Path jar, final Path parent, final Durability durability, final CyclicFlow flow)
        throws IOException {
        if (!Files.isRegularFile(jar)) {
            throw new EverbookException("--against must be an everbook.jar, but there is no file " + jar);
        }
        final OtherBuild build = new OtherBuild(jar, parent, durability == Durability.DISK);
        try {
            Round.throughput(build.contender(0), flow, PROBE_COMMANDS, Long.MAX_VALUE);
        } catch (final LinkageError e) {
            throw new EverbookException(
                "--against must be an everbook.jar with the embedded API of 0.2.0 or later, but " + jar + " gave " + e);
        }
        return build;
    }

    /** Returns the variant with single calls or, given a number of resting orders, the large venue. */
    Contender contender(final int resting) {
        return new Contender(resting == 0 ? "other build" : "other build, large venue", parent,
            (directory, to) -> open(directory, resting, to));
    }

    /** Libraries find their services through the context class loader, which new threads inherit. */
    private Pipeline open(final Path directory, final int resting, final Responses responses) {
        final ClassLoader previous = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(this);
        try {
            final Constructor<?> constructor = loadClass(PIPELINE).getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return (Pipeline) constructor.newInstance(directory, syncs, resting > 0, resting, responses);
        } catch (final ReflectiveOperationException e) {
            if (e.getCause() instanceof LinkageError error) {
                throw error;
            }
            throw new EverbookException("the other build cannot open an exchange: " + e.getCause(), e);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        final ClassLoader benchmarks = OtherBuild.class.getClassLoader();
        if (!name.startsWith(PIPELINE)) {
            return name.startsWith("io.everbook.jmh.") ? benchmarks.loadClass(name) : super.findClass(name);
        }
        try (InputStream in = benchmarks.getResourceAsStream(name.replace('.', '/') + ".class")) {
            final byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (final IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
