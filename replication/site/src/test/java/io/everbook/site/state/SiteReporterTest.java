package io.everbook.site.state;

import io.everbook.logging.Log;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

import static org.assertj.core.api.Assertions.assertThat;

class SiteReporterTest {
    @Test
    void shouldWarnOnceOfAnOutdatedLogicVersion() {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final SiteReporter reporter =
            new SiteReporter("a", 0, Log.to(new PrintStream(out, true)), () -> { });
        final SiteState state = new SiteState();
        state.notReady("");
        state.logicVersions(1, 7);
        reporter.update(RoleProbe.LEADER, true, state);

        state.logicVersions(6, 7);
        state.caughtUp(true);
        reporter.update(RoleProbe.LEADER, true, state);
        reporter.update(RoleProbe.LEADER, true, state);

        assertThat(out.toString()).containsOnlyOnce("is outdated").contains("logic version 6 is outdated");
    }

    @Test
    void shouldNotReportReadinessAfterTheSiteHasLostItsRole() {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final SiteReporter reporter =
            new SiteReporter("a", 0, Log.to(new PrintStream(out, true)), () -> { });
        final SiteState state = new SiteState();
        state.notReady("");
        reporter.update(RoleProbe.LEADER, true, state);
        assertThat(out.toString()).contains("role=LEADER", "ready=true");

        out.reset();
        reporter.update(RoleProbe.STARTING, false, state);
        reporter.update(RoleProbe.STARTING, false, state);
        assertThat(out.toString().lines()).singleElement().asString().contains("role=STARTING", "ready=false why: ");
    }
}
