package io.everbook.site.access;

import io.everbook.site.SiteMember;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class PrincipalTest {
    private static final List<SiteMember> MEMBERS =
        SiteMember.parseAll("a=0@10.9.0.1:9000; b=1@10.9.0.11:9000; c=70@[fd00::3]:9000");

    @Test
    void shouldSpeakOnlyForTheMemberAtItsAddress() {
        assertThat(from("10.9.0.11:40000").hosted()).containsExactly(1);
        assertThat(from("[fd00:0:0:0:0:0:0:3]:40000").hosted()).containsExactly(70);
        assertThat(from("10.9.0.4:40000").hosted()).isEmpty();
        assertThat(from("").hosted()).isEmpty();
        assertThat(from("10.9.0.1:40000").speaksFor(0, 3)).isTrue();
        assertThat(from("10.9.0.1:40000").speaksFor(1, 3)).isFalse();
        assertThat(from("10.9.0.1:40000").speaksFor(0, 1)).isFalse();
    }

    @Test
    void shouldKeepTheEncodingsOfEarlierReleases() {
        assertThat(new Principal(7, 0).encode()).containsExactly(7, 0, 0, 0);
        assertThat(new Principal(7, 2).encode()).containsExactly(7, 0, 0, 0, 2, 0, 0, 0);
    }

    private static Principal from(final String source) {
        return Principal.decode(Principal.ofSite(MEMBERS, source).encode());
    }
}
