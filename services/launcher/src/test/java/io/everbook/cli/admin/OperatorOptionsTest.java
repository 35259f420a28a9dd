package io.everbook.cli.admin;

import io.everbook.client.ClientConfig;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

class OperatorOptionsTest {
    @Test
    void shouldSayWhyASessionNeedsAReason() {
        final OperatorOptions options = CommandLine.populateCommand(new OperatorOptions(), "--as-session", "7");
        assertThatThrownBy(() -> options.logOn(new ClientConfig()))
            .hasMessageContainingAll("--reason is required", "session 7", "EVERBOOK_SESSION");
    }
}
