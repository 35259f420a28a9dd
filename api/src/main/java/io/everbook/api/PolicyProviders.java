package io.everbook.api;

import io.everbook.api.internal.Internal;
import io.everbook.protocol.PolicyKind;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Finds {@link PolicyProvider}s by name. This class is thread safe.
 *
 * @hidden
 */
@Internal
public final class PolicyProviders {
    /** The system property that names the plug-in directory. It overrides the environment variable. */
    public static final String DIRECTORY_PROPERTY = "everbook.plugins";

    private static final String DIRECTORY_VARIABLE = "EVERBOOK_PLUGINS";
    /** Loaders stay open, because a policy may load a class at any time. */
    private static final Map<List<Path>, ClassLoader> PLUGIN_LOADERS = new ConcurrentHashMap<>();

    private PolicyProviders() {
    }

    /**
     * Finds a policy.
     *
     * @param kind the kind of policy, for error messages.
     * @param name the provider's name.
     * @param getter the provider's method for that kind.
     * @param <T> the policy's type.
     * @return the policy.
     * @throws MissingPolicyException unless exactly one provider offers it.
     */
    public static <T> T find(final PolicyKind kind, final String name, final Function<PolicyProvider, T> getter) {
        final String policy = "the " + (kind == PolicyKind.EXTENSION ? "extension" : kind + " policy") + " '" + name
            + "'";
        final Map<String, T> byProvider = new TreeMap<>();
        final Set<String> available = new TreeSet<>();
        try {
            for (final PolicyProvider provider : providers()) {
                final T offered = getter.apply(provider);
                if (offered != null) {
                    available.add(provider.name());
                    if (name.equals(provider.name())) {
                        byProvider.putIfAbsent(provider.getClass().getName(), offered);
                    }
                }
            }
        } catch (final IOException | RuntimeException | ServiceConfigurationError | LinkageError ex) {
            throw new MissingPolicyException(policy + " cannot be loaded: " + ex
                + (ex.getCause() == null ? "" : ": " + ex.getCause()) + ". Repair or remove that plug-in", ex);
        }
        if (byProvider.isEmpty()) {
            throw new MissingPolicyException(policy + " is not installed; the installed providers offer " + available
                + ". Put the jar with its " + PolicyProvider.class.getName() + " on the class path or into "
                + (directory().isEmpty() ? "a directory named by " + DIRECTORY_VARIABLE : directory()), null);
        }
        if (byProvider.size() > 1) {
            throw new MissingPolicyException(
                policy + " has several providers, " + byProvider.keySet() + ". Remove all but one", null);
        }
        return byProvider.values().iterator().next();
    }

    private static List<PolicyProvider> providers() throws IOException {
        final List<PolicyProvider> providers = new ArrayList<>();
        final ClassLoader context = Thread.currentThread().getContextClassLoader();
        if (context != null) {
            ServiceLoader.load(PolicyProvider.class, context).forEach(providers::add);
        }
        final ClassLoader plugins = PLUGIN_LOADERS.computeIfAbsent(jars(), PolicyProviders::open);
        ServiceLoader.load(PolicyProvider.class, plugins).forEach(providers::add);
        for (final PolicyProvider provider : providers) {
            requireOneCopy(provider.getClass());
        }
        return providers;
    }

    /** With two versions of a plug-in in the directory, the file names would decide which rules apply. */
    private static void requireOneCopy(final Class<?> provider) throws IOException {
        if (provider.getClassLoader() instanceof URLClassLoader loader && PLUGIN_LOADERS.containsValue(loader)) {
            final List<URL> copies =
                Collections.list(loader.findResources(provider.getName().replace('.', '/') + ".class"));
            if (copies.size() > 1) {
                throw new EverbookException("several jars contain the same provider: " + copies);
            }
        }
    }

    private static String directory() {
        return System.getProperty(DIRECTORY_PROPERTY, System.getenv().getOrDefault(DIRECTORY_VARIABLE, ""));
    }

    private static List<Path> jars() throws IOException {
        final Path directory = Path.of(directory());
        if (directory().isEmpty() || Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("(?i)[^.].*\\.jar")).sorted().toList();
        }
    }

    private static ClassLoader open(final List<Path> jars) {
        return new URLClassLoader("everbook-plugins", jars.stream().map(PolicyProviders::url).toArray(URL[]::new),
            PolicyProvider.class.getClassLoader());
    }

    /** Opens the jar once, because a class loader silently skips a jar that it cannot read. */
    private static URL url(final Path jar) {
        try {
            new JarFile(jar.toFile()).close();
            return jar.toUri().toURL();
        } catch (final IOException ex) {
            throw new EverbookException(jar + " is not a readable jar", ex);
        }
    }
}
