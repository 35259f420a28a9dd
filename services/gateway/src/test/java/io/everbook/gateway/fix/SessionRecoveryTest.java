package io.everbook.gateway.fix;

import io.everbook.api.Remark;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.state.Memo;
import org.junit.jupiter.api.Test;

import java.time.Instant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A FIX session across gateways: shutdown, other settings, and take-over.
 */
class SessionRecoveryTest extends GatewayFixture {
    /** Session test case 14l: a gateway that cannot serve closes its connections. */
    @Test
    void shouldShutDownWithoutALogoutAndContinueWithOtherSettings() {
        final FixClient first = trader(ANN);
        final String accepted = expect(first.send("D", FixClient.order("a", 1, "1")), "150=0");
        assertThat(accepted).containsPattern("\\|52=[^|]+\\.\\d{3}\\|").containsPattern("\\|60=[^|]+\\.\\d{3}\\|");
        served.gateway().close();
        expectClosed(first);

        restart(gatewayConfig().fixSession("ACME", ANN).fixDropCopy("ACME-RISK", ANN).fixMicroseconds(true)
            .fixMaxResendAgeSeconds(7_200));
        final FixClient named = line("ACME", "EVERBOOK").next(3).logOn(signers.get(ANN), "");
        expect(named, "35=A|34=3|56=ACME");
        final String resent = expect(named.send("2", "7=2|16=2"), "11=a|56=ACME");
        for (final int tag : new int[] {52, 60, 122}) {
            assertThat(FixClient.field(resent, tag)).matches(".*\\.\\d{6}");
        }
        assertThat(FixClient.field(resent, 60)).startsWith(FixClient.field(accepted, 60));

        final FixClient copy = line("ACME-RISK", "EVERBOOK-DC").logOn(signers.get(ANN), "|141=Y");
        expect(copy, "35=A");
        final String anHourAgo = FixClient.time(Instant.now().minusSeconds(3_600));
        expect(named.send("D", "43=Y|122=" + anHourAgo + '|' + FixClient.order("b", 1, "1")), "150=0");
        expect(copy, "11=b|56=ACME-RISK");
        expectEnd(line("ACME-RISK", "EVERBOOK").logOn(signers.get(ANN), ""), "SenderCompID (49) is unknown");
        expectEnd(line("ACME", "EVERBOOK").logOn(signers.get(BOB), ""), "wrong credentials");
        assertThatThrownBy(() -> gatewayConfig().fixSession("3", ANN)).hasMessageContaining("must not be a number");
    }

    @Test
    void shouldYieldToALogonAtAnotherGatewayUnlessItsNumberIsTooLow() {
        final FixClient ann = trader(ANN);
        logOnElsewhere(1);
        expect(ann.send("1", "112=a"), "35=0|34=2");
        logOnElsewhere(3);
        expectClosed(ann);
    }

    private void logOnElsewhere(final int number) {
        final Memo memo = new Memo().add(Outboxes.GREETING, 1).add(Outboxes.LOGON_NUMBER, number).add(Memo.TICKET, 1);
        served.exchange().submitter(ANN).submit(new Remark().memo(memo.bytes())).join();
    }
}
