package io.everbook.site.aeron;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Compares the versions, private members and error texts that sites rely on with Aeron's class files.
 */
class AeronClassesContractTest {
    @Test
    void shouldAcceptTheAeronOfThisBuild() {
        assertThatCode(AeronRelease::require).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "AeronVersion, " + AeronRelease.SUPPORTED + ", 1.99.0, aeron-client 1.99.0",
        "driver.MediaDriverVersion, " + AeronRelease.SUPPORTED + ", 1.99.0, aeron-driver 1.99.0",
        "archive.ArchiveVersion, " + AeronRelease.SUPPORTED + ", 1.99.0, aeron-archive 1.99.0",
        "cluster.ConsensusModuleVersion, " + AeronRelease.SUPPORTED + ", 1.99.0, aeron-cluster 1.99.0",
        "cluster.Election, logReplay, oldReplay, logReplay",
        "cluster.ClusterSession, asyncConnect, laterConnect, asyncConnect"})
    void shouldRefuseAnotherAeronAndNameTheSupportedOne(
        final String changed, final String from, final String to, final String finding) {
        final ClassLoader loader = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
                if (!name.contains(".aeron.") || findLoadedClass(name) != null) {
                    return super.loadClass(name, resolve);
                }
                final byte[] bytes = classFile(name).replace(from, name.equals("io.aeron." + changed) ? to : from)
                    .getBytes(StandardCharsets.ISO_8859_1);
                return defineClass(name, bytes, 0, bytes.length);
            }
        };

        assertThatThrownBy(() -> loader.loadClass(AeronRelease.class.getName()).getMethod("require").invoke(null))
            .cause().hasMessageContainingAll(finding, "supports only Aeron " + AeronRelease.SUPPORTED);
    }

    @Test
    void shouldRefuseToAccessAFieldAsAnotherType() {
        final FragmentAssembler assembler = new FragmentAssembler((buffer, offset, length, header) -> { });

        assertThatThrownBy(() -> AeronField.ASSEMBLER_DELEGATE.getLong(assembler)).hasMessageContaining("has the type");
        assertThatThrownBy(() -> AeronField.ASSEMBLER_DELEGATE.set(assembler, "")).hasMessageContaining("has the type");
    }

    @Test
    void shouldFindEachErrorTextInTheClassThatRaisesIt() {
        AeronTexts.LOG_REPLAY.forEach(name ->
            assertThat(classFile(name)).contains(AeronTexts.DAMAGED).contains("segmentFile="));
        AeronTexts.LOG_READERS.forEach(name -> assertThat(classFile(name)).contains("boundedControlledPoll"));
        AeronTexts.LOG_RECORDING.forEach(name -> assertThat(classFile(name)).contains("onBlock"));
        assertThat(classFile("io.aeron.cluster.service.ClusteredServiceAgent")).contains(AeronTexts.LOG_GAP);
        assertThat(classFile("io.aeron.archive.ArchiveConductor")).contains(AeronTexts.LOW_STORAGE);
        assertThat(classFile("io.aeron.cluster.service.ConsensusModuleProxy")).contains(AeronTexts.MODULE_CLOSED);
        assertThat(classFile("io.aeron.cluster.client.AeronCluster")).contains(AeronTexts.LEADER_CHANGE_TIMEOUT);
        assertThat(classFile("io.aeron.archive.ReplaySession") + classFile("io.aeron.archive.ControlResponseProxy")
            + classFile("io.aeron.cluster.RecordingReplication")).contains(AeronTexts.ABANDONED_COPY);
    }

    private static String classFile(final String name) {
        try (InputStream in = Aeron.class.getResourceAsStream('/' + name.replace('.', '/') + ".class")) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
