package io.everbook.engine.reference;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetFees;
import io.everbook.api.SetMarketMakerProtection;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.reference.Exchange.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * More of everything than any table has room for at first: sessions, accounts, balances, rates, instruments, quotes,
 * stops that one trade elects, expiries. Random commands keep to a few of each, so that no table would ever grow.
 */
class LargeVenueTest {
    private static final int TRADERS = 150;
    private static final int INSTRUMENTS = 40;
    private static final int FIRST = 1_000;
    private static final int BASE = 1;
    private static final int QUOTE = 2;
    private static final Limits LIMITS = new Limits(1, 1 << 16, 200, 200, 200, 50).withBalances();

    private final FastEngine engine = new FastEngine(LIMITS, (byte) 0x55);
    private final Exchange fast = Exchange.of(engine);
    private final Exchange reference = Exchange.ofReference(LIMITS);
    private int clientId;

    private List<String> send(final int session, final Command<?> command) {
        final List<String> events = fast.send(session, command);
        assertThat(events).isEqualTo(reference.send(session, command));
        return events;
    }

    @Test
    void shouldAnswerAsTheReferenceDoes() {
        instruments();
        traders();
        engine.restore(engine.snapshot());
        quotes();
        stops();
        engine.restore(engine.snapshot());
        trade();
        leave();
    }

    private void instruments() {
        for (int id = FIRST; id < FIRST + INSTRUMENTS; id++) {
            send(OPERATOR, new DefineInstrument().instrument(id));
            send(OPERATOR, new ChangeInstrumentRules().instrument(id).assets(BASE, QUOTE));
        }
    }

    private void traders() {
        for (int id = FIRST; id < FIRST + TRADERS; id++) {
            send(OPERATOR, new DefineParticipant().participant(id));
            send(OPERATOR, new DefineSession().newSession(id).participant(id).window(4).trader(true));
            assertThat(fast.open(id, id)).isEqualTo(reference.open(id, id));
            assertThat(fast.logon(id, id)).isEqualTo(reference.logon(id, id));
            send(OPERATOR, new DefineAccount().account(id).participant(id));
            send(OPERATOR, new ChangeSession().targetSession(id).account(id));
            send(OPERATOR, new AdjustBalance().account(id).asset(BASE).deposit(1_000_000));
            send(OPERATOR, new AdjustBalance().account(id).asset(QUOTE).deposit(1_000_000_000));
            send(OPERATOR, new SetFees().account(id).rates(id, 2 * id));
        }
    }

    private void quotes() {
        for (int id = FIRST; id < FIRST + TRADERS; id++) {
            final int instrument = FIRST + id % INSTRUMENTS;
            send(id, new SetMarketMakerProtection().instrument(instrument).limit(5, 1_000_000));
            assertThat(send(id, new MassQuote().quoteId(id).quote(instrument, 90, 10, 110, 10))).hasSize(3);
        }
    }

    private void stops() {
        for (int id = FIRST; id < FIRST + TRADERS; id++) {
            final NewSpecialOrder stop = new NewSpecialOrder().instrument(FIRST).side(Side.BUY).quantity(1)
                .clientOrderId(1, ++clientId);
            assertThat(send(id, id % 2 == 0 ? stop.stopLimit(100, 105) : stop.trailing(500).followFrom(95))).hasSize(2);
            assertThat(send(id, new NewSpecialOrder().instrument(FIRST + 1).side(Side.BUY).quantity(1)
                .clientOrderId(1, ++clientId).limit(50).goodTill(1_000_000L + id))).hasSize(3);
        }
    }

    /** One trade elects all the stops; what is due expires at once. */
    private void trade() {
        send(FIRST, order(Side.SELL, 100));
        assertThat(send(FIRST + 1, order(Side.BUY, 100))).hasSizeGreaterThan(TRADERS);
        fast.at(2_000_000);
        reference.at(2_000_000);
        assertThat(send(FIRST, order(Side.SELL, 120))).hasSizeGreaterThan(TRADERS);
    }

    private NewOrder order(final Side side, final long price) {
        return new NewOrder().instrument(FIRST).clientOrderId(1, ++clientId).side(side).limit(price).quantity(1);
    }

    private void leave() {
        for (int id = FIRST; id < FIRST + TRADERS; id++) {
            send(id, new MassCancel());
        }
        assertThat(engine.book(FIRST).levels(Side.BUY)).isZero();
    }
}
