package io.everbook.engine.rules;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

/**
 * The cases written by hand see a misread rule, whichever it is: what the engine and its reference might both have got
 * wrong would pass every comparison of the two.
 */
class InjectedBugsTest {
    static final List<InjectedBug> BUGS = InjectedBug.ALL;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @FieldSource("BUGS")
    void shouldFindOnePlaceForEachBug(final InjectedBug bug) throws IOException {
        assertThat(bug.source()).containsOnlyOnce(bug.before());
    }

    @Tag(Suite.SLOW)
    @ParameterizedTest
    @FieldSource("BUGS")
    void shouldSee(final InjectedBug bug) throws IOException, ClassNotFoundException {
        bug.compileInto(directory);
        final String suite = InjectedBugsTest.class.getPackageName() + "." + bug.suite() + "RulesTest";
        final LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(new PatchedClasses(directory).loadClass(suite))).build();
        final SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, listener);
        final TestExecutionSummary summary = listener.getSummary();
        assertThat(summary.getTestsFailedCount()).as("cases that see it").isPositive();
        System.out.println(bug + ": " + summary.getTestsFailedCount() + " of " + summary.getTestsStartedCount()
            + " cases, first " + summary.getFailures().get(0).getTestIdentifier().getDisplayName());
    }

    /**
     * The engine and its tests loaded anew, the planted classes in place of the real ones.
     */
    private static final class PatchedClasses extends ClassLoader {
        private static final String ANEW = "io.everbook.engine.";

        private final Path directory;

        PatchedClasses(final Path directory) {
            super(InjectedBugsTest.class.getClassLoader());
            this.directory = directory;
        }

        @Override
        protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                final Class<?> known = findLoadedClass(name);
                return known != null ? known : name.startsWith(ANEW) ? define(name) : super.loadClass(name, resolve);
            }
        }

        private Class<?> define(final String name) throws ClassNotFoundException {
            final String file = name.replace('.', '/') + ".class";
            final Path planted = directory.resolve(file);
            try (InputStream in = Files.exists(planted)
                ? Files.newInputStream(planted) : getParent().getResourceAsStream(file)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                final byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (final IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
