package io.everbook.site;

import io.everbook.engine.MatchingEngine;
import io.everbook.site.recovery.ComparisonTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the configuration reference with the code.
 */
class ConfigurePageTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));
    private static final Pattern SETTING = Pattern.compile("(?m)^\\| `([^`]+)` \\|([^|]*)\\|");
    private static final Pattern KEY = Pattern.compile(
        "\"((site|standby|cluster|durability|divergence|engine|snapshot|journal|retention|log|gray|timers|readers"
            + "|outcomes)(\\.\\w+)?)\"");
    private static final Map<String, String> REQUIRED = Map.of(
        "site.name", "aws",
        "site.dir", "/x",
        "site.aeronDir", "/y",
        "cluster.members", "0,aws,10.0.0.1:1,10.0.0.1:2,10.0.0.1:3,10.0.0.1:4,10.0.0.1:5,10.0.0.1:6",
        "cluster.secret", "shared",
        "auth.1", "0".repeat(64));

    @Test
    void shouldNameTheDefaults() throws IOException {
        final Properties required = new Properties();
        required.putAll(REQUIRED);
        final Properties all = new Properties();
        all.putAll(REQUIRED);
        settings().forEach((key, value) -> {
            if (value.startsWith("`")) {
                all.setProperty(key, value.replace("`", ""));
            }
        });

        final SiteConfig expected = SiteProperties.of(required).conclude();
        final SiteConfig config = SiteProperties.of(all).conclude();

        assertThat(config.agreement()).isEqualTo(expected.agreement());
        assertThat(config.gray()).isEqualTo(expected.gray());
        assertThat(config.snapshots()).isEqualTo(expected.snapshots());
        assertThat(config.readers()).isEqualTo(expected.readers());
        assertThat(config.idleNs()).isEqualTo(expected.idleNs());
        assertThat(config.warmUpNs()).isEqualTo(expected.warmUpNs());
        assertThat(config.member()).isEqualTo(expected.member());
        assertThat(config.acceptsLostTail()).isEqualTo(expected.acceptsLostTail());
    }

    @Test
    void shouldListEveryKey() throws IOException {
        final Set<String> keys = new HashSet<>(REQUIRED.keySet());
        for (final String source : new String[] {"SiteProperties", "ReaderSettings", "OutcomeLimits"}) {
            final Matcher key = KEY.matcher(Files.readString(
                ROOT.resolve("replication/site/src/main/java/io/everbook/site").resolve(source + ".java")));
            while (key.find()) {
                keys.add(key.group(1));
            }
        }
        TimerProfile.AUTO.milliseconds().keySet().forEach(name -> keys.add("timers." + name));

        assertThat(settings().keySet()).containsExactlyInAnyOrderElementsOf(keys);
    }

    /** Sites compare the rolling and the initial settings, and allow only the rolling ones to differ. */
    @ParameterizedTest
    @CsvSource({"site.idleUs, 5", "snapshot.keep, 5", "gray.pauseMs, 5", "durability, DISK_QUORUM",
        "divergence.interval, 5", "log.termLength, 65536", "timers.profile, WAN", "cluster.secretAlso, next",
        "engine.fees, MINE", "engine.allocation, MINE", "engine.laterFees, MINE",
        "engine.partition, 5", "engine.maxOrders, 5", "engine.risk, SPOT", "cluster.members, aws=0@10.0.0.2:1"})
    void shouldNameTheKinds(final String key, final String value) throws IOException {
        final Properties file = new Properties();
        file.putAll(REQUIRED);
        final PeerStatus other =
            ComparisonTest.told(SiteProperties.of(file).conclude().agreement(), 0, MatchingEngine.LOGIC_VERSION);
        file.put(key, value);

        final String kind = SiteRules.differences(SiteProperties.of(file).conclude(), other).stream().findFirst()
            .map(difference -> difference.isAllowed() ? "rolling" : "initial").orElse("local");

        assertThat(ROOT.resolve("docs/reference/configuration.md")).content()
            .containsPattern("`" + key + "` \\|[^|]*\\| " + kind + " \\|");
    }

    private static Map<String, String> settings() throws IOException {
        final Map<String, String> settings = new TreeMap<>();
        final Matcher row = SETTING.matcher(Files.readString(ROOT.resolve("docs/reference/configuration.md")));
        while (row.find()) {
            settings.put(row.group(1), row.group(2).strip());
        }
        return settings;
    }
}
