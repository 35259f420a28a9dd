package io.everbook.engine;

import io.everbook.api.ChangeSession;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.protocol.CloseReason;
import io.everbook.protocol.SelfTradePrevention;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.cancel;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * What governs a session: its throttle (THR-1), what a lost connection does (COD-1), and the dead man's switch (DMS-1).
 */
class SessionPolicyTest {
    private static final long SECOND = 1_000_000_000L;
    private static final EngineConfig NEWEST =
        EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION).conclude();

    private final EngineRig rig = EngineRig.trading();

    private void copy() {
        rig.engine(SnapshotCopy.of(rig.engine(), EngineConfig.defaults().beginningWith(1)));
    }

    private static ChangeSession change(final int session) {
        return new ChangeSession().targetSession(session);
    }

    @Test
    void shouldTellWhatGovernsASession() {
        assertThat(rig.send(OPERATOR, change(101).cancelOnDisconnectAfter(7).throttle(3, 9)
            .selfTradePrevention(SelfTradePrevention.DECREMENT))).containsExactly(
                "1 SESSION #8 101 a0 DECREMENT CANCEL_AFTER_GRACE after 7 throttle 3 in 9");
        assertThat(rig.send(OPERATOR, change(101).throttle(1, 0)).get(0)).endsWith("INVALID_FIELD");
        assertThat(rig.send(OPERATOR, change(101).throttle(4_097, 1)).get(0)).endsWith("INVALID_FIELD");
        assertThat(rig.send(OPERATOR, change(101).cancelOnDisconnectAfter(-1)).get(0)).endsWith("INVALID_FIELD");
    }

    /** THR-1 */
    @Test
    void shouldThrottleNewOrdersWithinARollingWindowAndNoCancels() {
        rig.send(OPERATOR, change(101).throttle(2, 100));
        rig.time(2_000).send(101, limit(1, BUY, 100, 10));
        rig.time(2_050).send(101, limit(2, BUY, 100, 10));
        assertThat(rig.time(2_099).send(101, limit(3, BUY, 100, 10)).get(0)).endsWith("THROTTLED");
        assertThat(rig.send(101, cancel(1)).get(0)).contains("CANCELLED");
        copy();
        assertThat(rig.send(101, limit(3, BUY, 100, 10)).get(0)).endsWith("THROTTLED");
        rig.send(OPERATOR, change(101).throttle(2, 100).cancelOnDisconnect());
        assertThat(rig.send(101, limit(3, BUY, 100, 10)).get(0)).endsWith("THROTTLED");
        assertThat(rig.time(2_100).send(101, limit(3, BUY, 100, 10)).get(0)).contains("ACCEPTED");
        assertThat(rig.time(2_149).send(101, limit(4, BUY, 100, 10)).get(0)).endsWith("THROTTLED");
        rig.send(OPERATOR, change(101).throttle(1, 100));
        assertThat(rig.send(101, limit(4, BUY, 100, 10)).get(0)).contains("ACCEPTED");
    }

    /** THR-1: what a check before it refuses isn't counted, what a later one refuses is. */
    @Test
    void shouldCountWhatGetsAsFarAsTheThrottle() {
        rig.send(101, limit(9, SELL, 100, 10));
        rig.send(OPERATOR, change(102).throttle(1, 100));
        assertThat(rig.send(102, limit(1, BUY, 101, 10)).get(0)).endsWith("PRICE_OFF_TICK");
        assertThat(rig.send(102, limit(1, BUY, 100, 10).postOnly(true)).get(0)).endsWith("POST_ONLY_WOULD_TRADE");
        assertThat(rig.send(102, limit(1, BUY, 95, 10)).get(0)).endsWith("THROTTLED");
    }

    /** THR-1, since logic version 2. */
    @Test
    void shouldLetAParticipantNarrowTheExchangesThrottleAndNotWidenIt() {
        final EngineRig strict = new EngineRig(NEWEST).readyToTrade();
        assertThat(strict.send(103, change(101).throttle(5, 100)).get(0)).endsWith("throttle 5 in 100");
        assertThat(strict.send(103, change(101).throttle(9, 100)).get(0)).endsWith("throttle 9 in 100");
        strict.send(OPERATOR, change(101).throttle(4, 100));

        for (final ChangeSession wider : new ChangeSession[] {
            change(101).throttle(5, 100), change(101).throttle(4, 99), change(101).throttle(2, 49)}) {
            assertThat(strict.send(103, wider).get(0)).endsWith("NOT_AUTHORISED");
        }
        assertThat(strict.send(103, change(101).throttle(2, 50)).get(0)).endsWith("throttle 2 in 50");
        assertThat(strict.send(103, change(101).throttle(4, 200)).get(0)).endsWith("throttle 4 in 200");
        assertThat(strict.send(103, change(101)).get(0)).endsWith("throttle 4 in 100");
        assertThat(strict.send(OPERATOR, change(101)).get(0)).endsWith("throttle 0 in 0");
        assertThat(strict.send(103, change(101).throttle(9, 100)).get(0)).endsWith("throttle 9 in 100");
    }

    /** THR-1: a participant that changes its own limit time and again sends no more for it. */
    @Test
    void shouldGoOnCountingForTheExchangeWhateverTheParticipantSets() {
        final EngineRig strict = new EngineRig(NEWEST).readyToTrade();
        strict.send(OPERATOR, change(101).throttle(3, 100));
        strict.time(2_000).send(101, limit(1, BUY, 100, 10));
        strict.send(103, change(101).throttle(1, 100));
        assertThat(strict.send(101, limit(2, BUY, 100, 10)).get(0)).contains("ACCEPTED");
        assertThat(strict.send(101, limit(3, BUY, 100, 10)).get(0)).endsWith("THROTTLED");
        strict.engine(SnapshotCopy.of(strict.engine(), NEWEST));
        strict.send(103, change(101).throttle(2, 100));
        assertThat(strict.send(101, limit(3, BUY, 100, 10)).get(0)).contains("ACCEPTED");
        assertThat(strict.send(101, limit(4, BUY, 100, 10)).get(0)).endsWith("THROTTLED");
        strict.send(103, change(101));
        strict.engine(SnapshotCopy.of(strict.engine(), NEWEST));
        assertThat(strict.time(2_099).send(101, limit(4, BUY, 100, 10)).get(0)).endsWith("THROTTLED");
        assertThat(strict.time(2_100).send(101, limit(4, BUY, 100, 10)).get(0)).contains("ACCEPTED");
    }

    /** COD-1 */
    @Test
    void shouldKeepCancelOrCancelLaterWhenAConnectionIsLost() {
        rig.send(OPERATOR, change(102).cancelOnDisconnect());
        rig.send(OPERATOR, change(201).cancelOnDisconnectAfter(500));
        for (final int session : new int[] {101, 102, 201}) {
            rig.send(session, limit(1, BUY, 100, 10));
        }
        assertThat(rig.close(101)).isEmpty();
        assertThat(rig.close(102)).containsExactly("102 CANCELLED #0 o1.1 c1 i7 BUY 100 x 10 executed 0 DISCONNECTED");
        assertThat(rig.close(201)).isEmpty();
        copy();
        assertThat(rig.engine().nextDueNs()).isEqualTo(1_500);
        assertThat(rig.timeAdvanced(1_499)).isEmpty();
        assertThat(rig.timeAdvanced(1_500)).containsExactly(
            "201 CANCELLED #0 o2.1 c1 i7 BUY 100 x 10 executed 0 DISCONNECTED");
        assertThat(rig.levels(BUY)).containsExactly("100 x 10 in 1");
        assertThat(rig.engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
    }

    /** COD-1 */
    @Test
    void shouldForgetTheGraceOfASessionThatIsBack() {
        rig.send(OPERATOR, change(101).cancelOnDisconnectAfter(500));
        rig.send(101, limit(1, BUY, 100, 10));
        rig.close(101);
        rig.open(901, 10);
        rig.time(1_499).logon(901, 101);
        assertThat(rig.timeAdvanced(9_000)).isEmpty();
        rig.open(902, 10);
        rig.logon(902, 101);
        assertThat(rig.close(901)).isEmpty();
        assertThat(rig.timeAdvanced(20_000)).isEmpty();
    }

    /** COD-1: a cluster that starts cold closes every connection, and that must not purge the book. */
    @Test
    void shouldGiveSessionsAMinuteAfterAColdStart() {
        rig.send(OPERATOR, change(101).cancelOnDisconnect());
        rig.send(OPERATOR, change(102).cancelOnDisconnect());
        rig.send(OPERATOR, change(201).cancelOnDisconnectAfter(70 * SECOND));
        for (final int session : new int[] {101, 102, 201}) {
            rig.send(session, limit(1, BUY, 100, 10));
        }
        rig.term(1L << 48 | 5);
        rig.send(102, limit(2, BUY, 100, 10));
        copy();
        assertThat(rig.close(101, CloseReason.TIMEOUT)).isEmpty();
        assertThat(rig.close(102, CloseReason.TIMEOUT)).hasSize(2);
        assertThat(rig.close(201, CloseReason.TIMEOUT)).isEmpty();
        assertThat(rig.timeAdvanced(1_000 + 60 * SECOND - 1)).isEmpty();
        assertThat(rig.timeAdvanced(1_000 + 60 * SECOND)).hasSize(1).first().asString().startsWith("101 CANCELLED");
        assertThat(rig.timeAdvanced(1_000 + 70 * SECOND)).hasSize(1).first().asString().startsWith("201 CANCELLED");
    }

    /** DMS-1 */
    @Test
    void shouldCancelWhenTheCountdownIsNotSetAnew() {
        rig.send(101, limit(1, BUY, 100, 10));
        assertThat(rig.send(101, new SetDeadMansSwitch().timeoutNs(50))).containsExactly(
            "101 DEAD_MANS_SWITCH #2 due 1050");
        assertThat(rig.time(1_040).send(101, new SetDeadMansSwitch().timeoutNs(50)).get(0)).endsWith("due 1090");
        assertThat(rig.timeAdvanced(1_089)).isEmpty();
        copy();
        assertThat(rig.time(1_090).send(101, limit(2, BUY, 95, 10))).containsExactly(
            "101 CANCELLED #0 o0.1 c1 i7 BUY 100 x 10 executed 0 DEAD_MANS_SWITCH",
            "101 ACCEPTED #4 o0.2 c2 i7 BUY 95 x 10 LIMIT GTC");
        rig.send(101, new SetDeadMansSwitch().timeoutNs(50));
        assertThat(rig.send(101, new SetDeadMansSwitch().timeoutNs(0)).get(0)).endsWith("due 0");
        assertThat(rig.timeAdvanced(9_000)).isEmpty();
        assertThat(rig.send(101, new SetDeadMansSwitch().timeoutNs(-1)).get(0)).endsWith("INVALID_FIELD");
        assertThat(rig.send(101, new SetDeadMansSwitch().timeoutNs(Long.MAX_VALUE)).get(0))
            .endsWith("due 9223372036854775807");
    }
}
