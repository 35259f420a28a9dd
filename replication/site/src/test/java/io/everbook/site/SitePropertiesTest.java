package io.everbook.site;

import io.everbook.engine.MatchingEngine;
import io.everbook.site.config.ConfigKey;
import io.everbook.site.config.ConfigKey.Kind;
import io.everbook.site.recovery.ComparisonTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Compares the declarations of a site's keys with its behaviour.
 */
class SitePropertiesTest {
    private static final Map<String, String> REQUIRED = Map.of(
        "site.name", "aws",
        "site.dir", "/x",
        "site.aeronDir", "/y",
        "cluster.members", "0,aws,10.0.0.1:1,10.0.0.1:2,10.0.0.1:3,10.0.0.1:4,10.0.0.1:5,10.0.0.1:6",
        "cluster.secret", "shared",
        "auth.1", "0".repeat(64));

    @Test
    void shouldHaveTheDefaultsOfAConfigurationInCode() {
        final SiteConfig read = SiteProperties.of(required());
        final SiteConfig inCode = new SiteConfig().name(read.name()).directory(read.directory())
            .aeronDirectory(read.aeronDirectory()).members(read.members()).clusterSecret("shared")
            .participant(1, REQUIRED.get("auth.1"));

        assertThat(read.conclude().agreement()).isEqualTo(inCode.conclude().agreement());
        assertThat(read.standbys()).isEqualTo(inCode.standbys());
        assertThat(read.readers()).isEqualTo(inCode.readers());
        assertThat(read.retention()).isEqualTo(inCode.retention());
    }

    @Test
    void shouldDeclareEveryTimer() {
        assertThat(keys().map(ConfigKey::name))
            .containsAll(TimerProfile.AUTO.milliseconds().keySet().stream().map(name -> "timers." + name).toList());
    }

    /** Sites compare the rolling and the initial settings, and allow only the rolling ones to differ. */
    @ParameterizedTest
    @CsvSource({"site.idleUs, 5", "snapshot.keep, 5", "gray.pauseMs, 5", "durability, DISK_QUORUM",
        "divergence.interval, 5", "log.termLength, 65536", "timers.profile, WAN", "cluster.secretAlso, next",
        "engine.fees, MINE", "engine.allocation, MINE", "engine.laterFees, MINE",
        "engine.partition, 5", "engine.maxOrders, 5", "engine.risk, SPOT", "cluster.members, aws=0@10.0.0.2:1"})
    void shouldNameTheKinds(final String key, final String value) {
        final Properties file = required();
        final PeerStatus other =
            ComparisonTest.told(SiteProperties.of(file).conclude().agreement(), 0, MatchingEngine.LOGIC_VERSION);
        file.put(key, value);

        final Kind kind = SiteRules.differences(SiteProperties.of(file).conclude(), other).stream().findFirst()
            .map(difference -> difference.isAllowed() ? Kind.ROLLING : Kind.INITIAL).orElse(Kind.LOCAL);

        assertThat(keys().filter(each -> each.name().equals(key)).map(ConfigKey::kind)).containsExactly(kind);
    }

    @Test
    void shouldAcceptAStandbyAsAPreferredLeaderAndKeepTheSettingFromOlderReleases() {
        final Properties file = required();
        file.put("cluster.standbys", "azure=1@10.0.0.2:9000");
        final String agreement = SiteProperties.of(file).conclude().agreement();
        file.put("cluster.leaders", "azure, aws");
        final SiteConfig config = SiteProperties.of(file).conclude();

        assertThat(config.leaders()).containsExactly("azure", "aws");
        assertThat(config.agreement()).isEqualTo(agreement);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "aws,azur|azur is not the name of a site; expected ANY alone, or some of [aws]",
        "aws,ANY|ANY is not the name of a site", "aws,aws|aws is named twice"})
    void shouldRefuseAnInvalidListOfLeaders(final String leaders, final String message) {
        final Properties file = required();
        file.put("cluster.leaders", leaders);

        assertThatThrownBy(() -> SiteProperties.of(file).conclude())
            .hasMessageContaining("cluster.leaders: " + message);
    }

    private static Stream<ConfigKey<?>> keys() {
        return SiteProperties.tables().stream().flatMap(table -> table.keys().stream());
    }

    private static Properties required() {
        final Properties file = new Properties();
        file.putAll(REQUIRED);
        return file;
    }
}
