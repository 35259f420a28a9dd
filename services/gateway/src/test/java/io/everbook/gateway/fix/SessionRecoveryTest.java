package io.everbook.gateway.fix;

import io.everbook.api.Remark;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.state.Memo;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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

    @Test
    void shouldExplainAnotherFixVersionInThatVersion() {
        for (final String version : List.of("FIXT.1.1", "FIX.4.2")) {
            final FixClient line = line(ANN, "EVERBOOK");
            line.write(SessionScript.frame("35=A|34=7|49=2|56=EVERBOOK|52=" + FixClient.now() + "|98=0|108=30|1137=9|",
                Map.of("8", version)).getBytes(ISO_8859_1), true);
            assertThat(line.receive()).startsWith("8=" + version).contains("|35=5|", "|56=2|", "expecting FIX.4.4");
            expectClosed(line);
        }
    }

    @ParameterizedTest
    @CsvSource({"EVERBOOK, 1", "EVERBOOK, 2", "EVERBOOK-DC, 1"})
    @Tag(Suite.MEDIUM)
    void shouldRestartOnceAfterTheScheduledTimeAndRepeatMissedReports(final String target, final int number) {
        final FixClient yesterday = line(ANN, target).logOn(signers.get(ANN), "|141=Y");
        expect(yesterday, "35=A");
        expect(yesterday.send("5", ""), "35=5");
        trader(BOB);
        order(ANN, "side=BUY&type=LIMIT&price=1&quantity=1&newClientOrderId=night");
        served.gateway().close();
        final String schedule = LocalTime.now(ZoneOffset.UTC) + " UTC";
        restart(gatewayConfig().fixResetTime(schedule));

        final FixClient today = line(ANN, target).next(number).logOn(signers.get(ANN), "");
        assertThat(expect(today, "35=A|34=1")).doesNotContain("|141=", "|9004=");
        expect(today, "35=8|34=2|97=Y|11=night");
        if (number > 1) {
            expect(today, "35=2|7=1");
            today.next(1).send("4", "43=Y|123=Y|36=3").next(3);
        }
        expect(today.send("1", "112=a"), "35=0|112=a");
        expect(line(BOB, "EVERBOOK").next(2).logOn(signers.get(BOB), ""), "35=A|34=2");

        restart(gatewayConfig().fixResetTime(schedule));
        assertThat(expect(line(ANN, target).logOn(signers.get(ANN), ""), "35=5|34=1")).contains("too low");
    }

    @Test
    void shouldScheduleResetsInLocalTime() {
        final ResetSchedule weekly = ResetSchedule.parse("Sunday 17:00 America/New_York");
        assertThat(weekly.latest(Instant.parse("2026-03-08T20:59:59Z"))).isEqualTo("2026-03-01T22:00:00Z");
        assertThat(weekly.latest(Instant.parse("2026-03-08T21:00:00Z"))).isEqualTo("2026-03-08T21:00:00Z");
        for (final String text : List.of("17:00", "25:00 UTC", "Sunday 17:00", "Someday 17:00 UTC", "17:00 Nowhere")) {
            assertThatThrownBy(() -> ResetSchedule.parse(text)).hasMessageContaining("fix.resetTime=" + text);
        }
    }

    private void logOnElsewhere(final int number) {
        final Memo memo = new Memo().add(Memo.GREETING, 1).add(Outboxes.LOGON_NUMBER, number).add(Memo.TICKET, 1);
        served.exchange().submitter(ANN).submit(new Remark().memo(memo.bytes())).join();
    }
}
