package io.everbook.testkit.process;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

class BuildOutputTest {
    @ParameterizedTest
    @EnumSource
    void shouldLieInTheTargetDirectoryOfAModule(final BuildOutput output) {
        assertThat(output.locations()).isNotEmpty().allSatisfy(location ->
            assertThat(Path.of("../replication/target", location, "../../pom.xml").normalize()).isRegularFile());
    }
}
