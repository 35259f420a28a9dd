package io.everbook.console;

import io.everbook.site.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A console whose sites are not running. */
class ConsoleTest {
    private final TestCluster sites = new TestCluster("console-alone");
    private final ConsoleRig console = new ConsoleRig(sites, 0);

    @AfterEach
    void close() {
        console.close();
        sites.succeeded();
        sites.close();
    }

    @Test
    void shouldBeLiveButNotReady() {
        assertThat(console.get("/health/ready")).startsWith("503 alpha: no response");
        assertThat(console.get("/health/live")).isEqualTo("200 live\n");
        assertThat(console.value("everbook_leader_present")).isZero();
    }

    @Test
    void shouldSayWhatIsWrongWithARequestOrAPort() {
        assertThat(console.get("/state?instrument=%3C")).startsWith("400 ").contains("instrument=NUMBER");
        assertThat(console.get("/../etc/passwd")).startsWith("404 ").contains("/health/ready");
        assertThatThrownBy(() -> new ConsoleRig(sites, console.port())).hasMessageContaining("cannot listen on");
    }
}
