package io.everbook.site.aeron.consensus;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class LogWarmUpTest {
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "[::1]"})
    void shouldPassAMessageFromALeadersLogToAFollowers(final String host) throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName(host)) != null);
        final SiteConfig config = new SiteConfig().member(0).members(SiteMember.parseAll("alpha=0@" + host + ":1"))
            .aeronDirectory(CommonContext.generateRandomDirName());

        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(config.aeronDirectory()).threadingMode(ThreadingMode.SHARED)
            .dirDeleteOnShutdown(true))) {
            assertThat(driver.aeronDirectoryName()).isEqualTo(config.aeronDirectory());
            assertThat(LogWarmUp.run(config, TimeUnit.SECONDS.toNanos(20))).isTrue();
        }
    }
}
