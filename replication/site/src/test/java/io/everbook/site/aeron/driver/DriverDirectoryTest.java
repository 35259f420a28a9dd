package io.everbook.site.aeron.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.SiteProcess;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DriverDirectoryTest {
    private final CompletableFuture<String> loss = new CompletableFuture<String>().orTimeout(60, TimeUnit.SECONDS);
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    @TempDir
    private Path root;
    private Path directory;

    @BeforeEach
    void name() {
        directory = root.resolve("driver");
    }

    @AfterEach
    void close() {
        while (!open.isEmpty()) {
            CloseHelper.close(open.pop());
        }
    }

    @Test
    void shouldRefuseASecondClaimUnderAnyName() throws IOException {
        claim(Files.createDirectory(directory));
        final Path link = Files.createSymbolicLink(root.resolve("link"), directory);

        for (final Path name : List.of(directory, directory.resolve("../driver"), link)) {
            assertThatThrownBy(() -> claim(name)).hasMessageContaining("site.aeronDir " + name + " is in use");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefuseTheDirectoryOfADriverThatTakesNoLockAndItsParent() {
        launch(ThreadingMode.SHARED);

        assertThatThrownBy(() -> claim(directory)).hasMessageContaining("is in use");
        assertThatThrownBy(() -> claim(root)).hasMessageContaining("is emptied at every start, but contains");
        assertThat(directory.resolve("cnc.dat")).exists();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTakeOverFromASilentDriverOfTheSameProcessIdAndLeaveNothingBehind() {
        launch(ThreadingMode.INVOKER);

        claimAndLaunch();
        close();

        assertThat(root).isEmptyDirectory();
        assertThat(loss).isNotDone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "cnc.dat", "images", "publications"})
    @Tag(Suite.MEDIUM)
    void shouldReportDeletedFiles(final String name) {
        claimAndLaunch();

        IoUtil.delete(directory.resolve(name).toFile(), false);

        assertThat(loss.join()).contains("site.aeronDir", "was deleted");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportAReplacementAndLeaveItAlone() {
        final DriverDirectory claim = claimAndLaunch();

        launch(ThreadingMode.SHARED);

        assertThat(loss.join()).contains("replaced");
        claim.close();
        assertThat(directory.resolve("cnc.dat")).exists();
    }

    @Test
    @Tag(Suite.SYSTEM)
    void shouldKeepASiteFromASecondProcessAndHaltItWhenItsDirectoryIsDeleted() {
        try (TestCluster sites = new TestCluster("driver-directory")) {
            sites.startAll();
            final int leader = sites.awaitLeader();
            final SiteProcess first = sites.process(leader);
            sites.set("site.dir", root.toString());
            final SiteProcess second = sites.start(leader);

            assertThat(second.awaitExit(60)).isEqualTo(2);
            assertThat(second.err()).contains("site.aeronDir", "is in use");
            TestFlow.define(sites);

            IoUtil.delete(Path.of(sites.aeronDirectory(TestCluster.NAMES.get(leader))).toFile(), true);

            assertThat(first.awaitExit(60)).isOne();
            assertThat(first.err()).contains("FATAL", "was deleted");
            sites.awaitLeader();
            TestFlow.trade(sites, "trader", 1, 1);
            sites.succeeded("site.aeronDir", "NoSuchFileException", "Failed to map log buffer");
        }
    }

    private DriverDirectory claim(final Path name) {
        final DriverDirectory claim = DriverDirectory.claim("site.aeronDir", name.toString());
        open.push(claim);
        return claim;
    }

    private DriverDirectory claimAndLaunch() {
        final DriverDirectory claim = claim(directory);
        launch(ThreadingMode.SHARED);
        claim.watch(loss::complete);
        return claim;
    }

    private void launch(final ThreadingMode mode) {
        open.push(MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(directory.toString()).dirDeleteOnStart(true).threadingMode(mode)));
    }
}
