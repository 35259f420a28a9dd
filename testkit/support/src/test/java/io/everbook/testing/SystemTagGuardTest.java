package io.everbook.testing;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

class SystemTagGuardTest {
    @Test
    void shouldFailOnlyTheTestThatStartsAJvmWithoutTheTag() {
        final TestExecutionSummary summary = run(Methods.class);

        assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
        assertThat(summary.getFailures()).singleElement().satisfies(failure -> assertThat(failure.getException())
            .hasMessageContainingAll("untagged()", "@Tag(Suite.SYSTEM)"));
    }

    @Test
    void shouldFailAClassThatStartsAJvmBeforeItsTests() {
        assertThat(run(SharedProcess.class).getTotalFailureCount()).isOne();
    }

    /** Reads its standard input until it is closed. */
    public static void main(final String[] args) throws IOException {
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    private static TestExecutionSummary run(final Class<?> tests) {
        final SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(tests))
            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true").build(), listener);
        return listener.getSummary();
    }

    private static Process startJvm() throws IOException {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp", System.getProperty("java.class.path"), SystemTagGuardTest.class.getName()).start();
    }

    /** Run by the test above. The processes outlive the methods, so the result does not depend on the sampler. */
    static final class Methods {
        @AfterAll
        static void endProcesses() {
            ProcessHandle.current().children().forEach(ProcessHandle::destroy);
        }

        @Test
        void untagged() throws IOException {
            assertThat(startJvm().isAlive()).isTrue();
        }

        @Test
        @Tag(Suite.SYSTEM)
        void tagged() throws IOException {
            assertThat(startJvm().isAlive()).isTrue();
        }

        @Test
        void otherProgram() throws IOException, InterruptedException {
            assertThat(new ProcessBuilder("true").start().waitFor(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    /** Run by the test above. */
    static final class SharedProcess {
        private static Process process;

        @BeforeAll
        static void start() throws IOException {
            process = startJvm();
        }

        @AfterAll
        static void end() {
            process.destroy();
        }

        @Test
        void usesTheProcess() {
            assertThat(process.isAlive()).isTrue();
        }
    }
}
