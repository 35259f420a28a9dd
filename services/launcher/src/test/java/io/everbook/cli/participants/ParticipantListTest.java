package io.everbook.cli.participants;

import io.everbook.api.Quota;
import io.everbook.cli.Commands;
import io.everbook.engine.AccessView;
import io.everbook.site.TestCluster;
import io.everbook.site.access.KeyFile;
import io.everbook.site.access.Keyring;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class ParticipantListTest {
    @Test
    void shouldShowTheNamesInTheKeyFile() throws IOException {
        final AccessView view = new AccessView(
            List.of(new AccessView.Firm(7, false, Quota.NONE)), List.of(), List.of(), List.of());
        try (TestCluster sites = new TestCluster("participant-list")) {
            final String list = "participants list --config " + sites.writeConfig(0);
            new KeyFile(Files.createDirectories(sites.directory(0)))
                .write(Keyring.NONE.next(view), Map.of(7, "Acme Trading"));

            assertThat(Commands.run(list)).contains("7 (Acme Trading)");
            assertThat(Commands.run(list + " --json")).contains("\"participant\":7,\"name\":\"Acme Trading\"");

            new KeyFile(sites.directory(0)).write(Keyring.NONE.next(view), Map.of(7, "M\u00fcller + Co, 100%"));
            assertThat(Commands.run(list)).contains("7 (M\u00fcller + Co, 100%)");
            sites.succeeded();
        }
    }
}
