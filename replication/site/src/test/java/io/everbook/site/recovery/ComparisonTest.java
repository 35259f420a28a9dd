package io.everbook.site.recovery;

import io.everbook.site.Agreement;
import io.everbook.site.ClusterSecret;
import io.everbook.site.Difference;
import io.everbook.site.Participants;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Comparison of a site's settings with those of its peers. */
public class ComparisonTest {
    private static final String MEMBERS = "a=0@10.0.0.1:9000; b=1@10.0.0.2:9000; c=2@10.0.0.3:9000";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        timers.profile=WAN                           |                                |
        durability=DISK_QUORUM                       |                                |
        divergence.interval=5 log.termLength=65536   |                                |
        auth.3=$DIGEST                               |                                |
        cluster.secretAlso=new                       |                                |
        cluster.secret=new cluster.secretAlso=old    | cluster.secretAlso=new         |
        cluster.secret=new                           | cluster.secret=new cluster.secretAlso=old |
        cluster.secret=new                           |                                | To rotate the secret
        cluster.secret=new cluster.secretAlso=old    |                                | To rotate the secret
        cluster.secret=new                           | cluster.secretAlso=new         | To rotate the secret
        timers.profile=WAN timers.heartbeatInterval=67 |                              | would time out
        | timers.profile=WAN timers.heartbeatInterval=67                              | would time out
        engine.maxOrders=5                           |                                | 'everbook limits'
        engine.maxAccounts=5                         |                                | 'everbook limits'
        engine.risk=SPOT                             |                                | ChangePolicy
        engine.partition=2                           |                                | cannot change
        cluster.members=a=0@10.0.0.1:9000            |                                | 'everbook replace'
        """, quoteCharacter = '"')
    void shouldLetRollingKeysDifferAndNameTheWayOfAllOthers(final String here, final String there, final String way) {
        final List<Difference> differences = Comparison.of(agreement(here), told(agreement(there), 0, 6));

        assertThat(differences).isNotEmpty();
        assertThat(differences.stream().map(Difference::refusal).collect(Collectors.joining()))
            .matches(refusals -> way == null ? refusals.isEmpty() : refusals.contains(way));
    }

    @Test
    void shouldLetNothingDifferFromABuildThatWouldNotStartAgain() {
        assertThat(Comparison.of(agreement("durability=DISK_QUORUM"), told(agreement(null), 0, 5)))
            .singleElement().extracting(Difference::refusal).asString().contains("older build");
    }

    @Test
    void shouldCompareTheFirstMembersUntilAListHasReplacedThem() {
        final String ours = agreement("cluster.members=a=0@10.0.0.1:9000");
        final String listed = agreement(null) + new SiteList(1, SiteMember.parseAll(MEMBERS)).statusLine();

        assertThat(Comparison.of(ours, told(listed, 0, 6))).hasSize(2);
        assertThat(Comparison.of(ours, told(agreement(null), 32, 6))).hasSize(2);
        assertThat(Comparison.of(ours, told(listed, 32, 6))).isEmpty();
    }

    @Test
    void shouldMissNoSecretThatAStrangerIsNotTold() {
        final SiteConfig config = config("cluster.secretAlso=new");

        assertThat(Agreement.reportedTo(config, "aeron:udp?endpoint=10.0.0.9:1")).doesNotContain("fingerprint");
        assertThat(Comparison.of(config.agreement(),
            told(Agreement.reportedTo(config, "aeron:udp?endpoint=10.0.0.9:1"), 0, 6))).isEmpty();
    }

    @Test
    void shouldAcceptBothSecretsAndShowOne() {
        final ClusterSecret turning = new ClusterSecret("new", "old");
        final byte[] message = {1, 2, 3};

        for (final String secret : List.of("new", "old", "other")) {
            final ClusterSecret theirs = new ClusterSecret(secret);
            assertThat(turning.opens(theirs.supplier().encodedCredentials())).isEqualTo(!secret.equals("other"));
            assertThat(turning.proves(message, theirs.forRequest(message))).isEqualTo(!secret.equals("other"));
            assertThat(theirs.opens(turning.supplier().encodedCredentials())).isEqualTo(secret.equals("new"));
        }
    }

    /** The status of a peer that reports this configuration. */
    public static PeerStatus told(final String configuration, final long generation, final int maxLogicVersion) {
        return new PeerStatus(1, 1, "beta", 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, maxLogicVersion, true, false, 0, "",
            configuration, Map.of(PeerStatus.GENERATION, generation));
    }

    private static String agreement(final String settings) {
        return config(settings).agreement();
    }

    private static SiteConfig config(final String settings) {
        final Properties file = new Properties();
        file.putAll(Map.of("site.name", "a", "site.dir", "target/none", "site.aeronDir", "none",
            "cluster.members", MEMBERS, "cluster.secret", "old", "auth.1", Participants.digest("one")));
        Stream.ofNullable(settings).flatMap(all -> Stream.of(all.split(" "))).map(each -> each.split("=", 2))
            .forEach(pair -> file.put(pair[0], pair[1].replace("$DIGEST", Participants.digest("three"))));
        return SiteProperties.of(file).conclude();
    }
}
