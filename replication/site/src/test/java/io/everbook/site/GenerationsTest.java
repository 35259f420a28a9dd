package io.everbook.site;

import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.state.SiteDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * What a site keeps of generations, and what its configuration must say of standbys.
 */
class GenerationsTest {
    private static final Generation PROMOTED =
        new Generation(35, 1 << 31 | 8, 100, -7, false, true, new Attribution("alice", "Feuer\nnumber=1 \u00e4"));

    @TempDir
    private Path directory;

    @Test
    void shouldKeepAGenerationWhateverItsReasonSaysAndRefuseADamagedFile() throws IOException {
        assertThat(Generation.read(directory)).isEqualTo(Generation.FIRST);
        PROMOTED.write(directory);
        assertThat(Generation.read(directory)).isEqualTo(PROMOTED);

        Files.writeString(directory.resolve("generation"), "");
        assertThatThrownBy(() -> Generation.read(directory)).hasMessageContaining("does not describe a generation");
    }

    @Test
    void shouldPutAnOldLogAsideAndNeverTakeALaterOneForTheFirst() throws IOException {
        try (SiteDirectory site = SiteDirectory.open(directory)) {
            Files.writeString(site.archive().resolve("0-0.rec"), "old");
            site.useLogOf(35);
            Files.writeString(site.archive().resolve("0-0.rec"), "new");
            site.useLogOf(35);

            assertThatThrownBy(() -> site.useLogOf(0)).hasMessageContaining("belongs to generation 35");
            assertThat(directory.resolve("log-0/archive/0-0.rec")).hasContent("old");
            assertThat(site.archive().resolve("0-0.rec")).hasContent("new");
        }
    }

    @Test
    void shouldLeaveTheAgreementAsItIs() {
        assertThat(SiteConfigTest.load("cluster.standbys", "far=7@10.9.0.7:9000").agreement())
            .isEqualTo(SiteConfigTest.load("site.role", "member").agreement());
    }

    @ParameterizedTest
    @CsvSource({"site.role, STANDBY, is not among cluster.standbys", "site.role, BACKUP, must be MEMBER or STANDBY",
        "cluster.standbys, far=1@10.9.0.7:9000, needs an id", "cluster.standbys, far, cluster.standbys: expected",
        "standby.sources, nobody, nobody is not the name of another site", "standby.catchUp, 0, at least 1",
        "site.coldStart, HALT, must be CONTINUE or OUTAGE"})
    void shouldNameWhatIsWrongWithAKey(final String key, final String value, final String message) {
        assertThatThrownBy(() -> SiteConfigTest.load(key, value)).hasMessageContaining(message);
    }
}
