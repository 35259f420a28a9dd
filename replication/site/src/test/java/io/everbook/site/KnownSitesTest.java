package io.everbook.site;

import io.everbook.site.state.Roster;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class KnownSitesTest {
    private static final String FIRST = "a=0@10.0.0.1:9000; b=1@10.0.0.2:9000; c=2@10.0.0.3:9000";
    private static final String LATER = "a=0@10.0.0.1:9000; b=1@10.0.0.7:9000; "
        + "3,d ø,[fd00::4]:1,[fd00::4]:3,[fd00::4]:5,[fd00::4]:7,[fd00::4]:9,[fd00::4]:11";

    @TempDir
    private Path directory;

    @Test
    void shouldKeepTheAdoptedListOverARestartWhateverElseIsReplayed() {
        final SiteConfig config = config();

        adopt(config, LATER);
        assertThat(tell(config, 1, FIRST, "secret")).isTrue();
        assertThat(tell(config, 3, FIRST, "secret")).isTrue();

        assertThat(List.of(config, config())).allSatisfy(each -> {
            assertThat(SiteMember.renderAll(each.sites())).isEqualTo(LATER);
            assertThat(each.known().endpoints())
                .isEqualTo(Map.of(1, "10.0.0.7:9001", 2, "10.0.0.3:9001", 3, "[fd00::4]:3"));
        });
    }

    @Test
    void shouldBelieveNoListWithoutTheSitesSecret() {
        final SiteConfig config = config();
        assertThat(tell(config, 1, LATER, "guessed")).isFalse();

        assertThat(config.known().offered()).containsExactly(config.known().current());
    }

    @Test
    void shouldStillKnowWhoVotedInAGenerationThatItHasYetToLeave() {
        final SiteConfig config = config();
        adopt(config, LATER);

        assertThat(List.of(config, config())).map(each -> Roster.of(each, 0b111)).allSatisfy(roster -> {
            assertThat(Roster.names(roster.members())).isEqualTo("a,b,c");
            assertThat(Roster.names(roster.standbys())).isEqualTo("d ø");
        });
    }

    @Test
    void shouldNotBeListedOnceAnotherHasItsId() {
        adopt(config(), "z=0@10.0.0.9:9000; b=1@10.0.0.2:9000");

        assertThat(config().known().current().hasSelf()).isFalse();
    }

    @Test
    void shouldNameADamagedFile() throws IOException {
        Files.writeString(directory.resolve("sites"), "3 a=0@10.0.");

        assertThatThrownBy(this::config).hasMessageContaining("sites is not a valid list of sites");
    }

    @Test
    void shouldRefuseAListThatNoPacketHolds() {
        final List<SiteMember> many = IntStream.range(0, 32)
            .mapToObj(id ->
                SiteMember.parseAll("a-provider-with-a-long-name-" + id + "=" + id + "@10.0.0.1:" + id + "1")
                .get(0)).toList();

        assertThatThrownBy(() -> new SiteList(0, List.of()).next(many)).hasMessageContaining("1300 bytes");
    }

    private static void adopt(final SiteConfig at, final String sites) {
        tell(at, 2, sites, "secret");
        at.known().adopt(at.known().offered().get(0));
    }

    private static boolean tell(final SiteConfig to, final int number, final String sites, final String secret) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new SiteList(number, SiteMember.parseAll(sites)).encode(buffer);
        return to.known().onList(buffer, 0, new ClusterSecret(secret).stamp().put(buffer, length));
    }

    private SiteConfig config() {
        return new SiteConfig().name("a").directory(directory).aeronDirectory("none").clusterSecret("secret")
            .members(SiteMember.parseAll(FIRST)).participant(1, Participants.digest("one")).conclude();
    }
}
