package io.everbook.cli.tunnel;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.SystemCommand;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Base64;
import java.util.HexFormat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class TunnelKeyTest {
    /** RFC 7748, section 6.1: Alice's keys. */
    private static final String PRIVATE =
        base64("77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a");
    private static final String PUBLIC =
        base64("8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a");

    @Test
    void shouldFindThePublicKeyOfTheStandardsExample() {
        assertThat(TunnelKey.publicOf(PRIVATE)).isEqualTo(PUBLIC);
    }

    @Test
    @Tag(Suite.SYSTEM)
    void shouldAgreeWithWireGuardsOwnTool() {
        assumeTrue(SystemCommand.exists("wg"), "no wg on the path: install wireguard-tools");
        for (int i = 0; i < 20; i++) {
            final String key = TunnelKey.makePrivate();
            assertThat(SystemCommand.feed(key + "\n", "wg", "pubkey").strip()).isEqualTo(TunnelKey.publicOf(key));
        }
    }

    @Test
    void shouldRefuseWhatIsNoKeyWithoutShowingIt() {
        for (final String text : new String[] {"", "c2hvcnQ=", "not base64!", PUBLIC + "A"}) {
            assertThatThrownBy(() -> TunnelKey.checked("--key a", text)).isInstanceOf(EverbookException.class)
                .hasMessageStartingWith("--key a is not a valid WireGuard key").hasMessageNotContaining("c2hv");
        }
    }

    private static String base64(final String hex) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }
}
