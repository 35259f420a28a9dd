package io.everbook.examples;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.everbook.client.ExchangeClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that the examples use only the generated codecs and the members that a signatures.txt lists. */
@Tag(Suite.MEDIUM)
class SupportedApiTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));

    @Test
    void shouldUseOnlyTheSupportedApi() throws IOException {
        final List<String> supported = new ArrayList<>();
        for (final String module : List.of("api", "matching-engine", "replication/client",
            "replication/site", "services/console", "perpetuals")) {
            Files.readAllLines(ROOT.resolve(module).resolve("signatures.txt"))
                .forEach(line -> supported.add(line.substring(0, line.indexOf(':'))));
        }
        final List<String> used = new ArrayList<>();
        for (final JavaClass example : new ClassFileImporter().importPath(ROOT.resolve("examples/target/classes"))) {
            example.getDirectDependenciesFromSelf()
                .forEach(dependency -> used.add(dependency.getTargetClass().getName()));
            example.getAccessesFromSelf().stream().map(access -> access.getTarget())
                .filter(target -> !supported.contains(target.getFullName()))
                .forEach(target -> used.add(
                    target.resolveMember().map(JavaMember::getFullName).orElse(target.getFullName())));
        }

        assertThat(used).contains(ExchangeClient.class.getName());
        assertThat(used).filteredOn(name -> name.matches("io\\.everbook\\.(?!examples|protocol).*"))
            .filteredOn(name -> !supported.contains(name)).isEmpty();
    }
}
