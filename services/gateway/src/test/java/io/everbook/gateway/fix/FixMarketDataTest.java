package io.everbook.gateway.fix;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSetting;
import io.everbook.api.NewOrder;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SettingKey;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class FixMarketDataTest extends GatewayFixture {
    private static final String BOOK = "|263=1|264=0|265=1|267=2|269=0|269=1|146=1|55=BTC/USDT";
    private static final String TRADES = "|263=1|264=0|265=1|267=1|269=2|146=1|55=BTC/USDT";
    private static final int DEEP = 50_000;

    @Test
    void shouldKeepSeveralSubscriptionsToOneSymbolAndRejectARepeatedId() {
        final FixClient line = subscriber();
        subscribe(line, "book" + BOOK);
        subscribe(line, "trades" + TRADES);
        expect(line.send("V", "262=book" + TRADES), "35=Y|262=book|281=1");

        order(ANN, "side=SELL&type=LIMIT&timeInForce=GTC&price=101&quantity=3");
        expect(line, "35=X|262=book|279=0|271=3.00000000");
        order(BOB, "side=BUY&type=MARKET&quantity=1");
        expect(line, "35=X|262=book|279=1|271=2.00000000");
        expect(line, "35=X|262=trades|269=2|271=1.00000000");

        final String unsubscribe = "262=book" + BOOK.replace("263=1", "263=2");
        expect(line.send("V", unsubscribe).send("V", unsubscribe), "35=Y|262=book|58=unknown MDReqID (262)");
        order(BOB, "side=BUY&type=MARKET&quantity=1");
        expect(line, "35=X|262=trades");
        subscribe(line, "book" + BOOK);
    }

    @Test
    void shouldNotAlwaysServeTheOldestSubscriberFirst() {
        final FixClient older = subscriber();
        final FixClient newer = subscriber();
        subscribe(older, "book" + BOOK);
        subscribe(newer, "book" + BOOK);
        final Submitter ann = served.exchange().submitter(ANN);

        // SendingTime shows the order whenever a millisecond ends between the two messages.
        assertThat(IntStream.range(1, 10_000).anyMatch(id -> {
            ann.submit(new NewOrder().instrument(1).clientOrderId(0, id).side(Side.BUY).limit(10_000)
                .quantity(SandboxMarket.LOT)).join();
            return sendingTime(newer).compareTo(sendingTime(older)) < 0;
        })).isTrue();
    }

    private static String sendingTime(final FixClient line) {
        return expect(line, "35=X").replaceFirst(".*\\|52=([^|]+).*", "$1");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportStatusOnMarketData() {
        requestStatuses(subscriber());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportStatusOnOrderEntryWithLastingNumbers() {
        requestStatuses(trader(ANN));
        restart(gatewayConfig());

        final FixClient again = line(ANN, "EVERBOOK").next(11).logOn(signers.get(ANN), "");
        expect(again, "35=A|34=13");
        expect(again.send("2", "7=3|16=3"), "35=f|34=3|43=Y|324=once|326=17");
    }

    private void requestStatuses(final FixClient line) {
        expect(line.send("e", "324=u|55=NONE|263=0"), "35=f|324=u|55=NONE|326=20");
        expect(line.send("e", "324=once|55=ETH/USDT|263=0"), "35=f|324=once|326=17|325=N");
        expect(line.send("e", "324=s|55=BTC/USDT|263=1"), "35=f|324=s|326=17");
        expect(line.send("e", "324=s|55=ETH/USDT|263=1"), "35=j|372=e|379=s");
        expect(line.send("g", "335=n|336=NIGHT|263=0"), "35=h|335=n|340=6|567=1");
        expect(line.send("g", "335=t|263=1"), "35=h|335=t|336=1|340=2");
        expect(line.send("g", "335=t|263=1"), "35=h|335=t|340=6");

        changeState(1, InstrumentState.HALTED);
        expect(line, "35=f|324=s|326=2|325=Y");
        expect(line.send("e", "324=s|55=BTC/USDT|263=2").send("g", "335=now|263=0"), "35=h|335=now|340=2");
        changeState(2, InstrumentState.HALTED);
        expect(line, "35=h|335=t|340=1|325=Y");
        changeState(1, InstrumentState.OPENING_AUCTION);
        expect(line, "35=h|335=t|340=4");
    }

    /** The subscriber first misses more changes than its queue holds, and then requests snapshots of 2 MB each. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldDeliverDeepBooksAndTheirChangesAtTheSubscribersPace() {
        final Submitter ann = served.exchange().submitter(ANN);
        final FixClient line = subscriber();
        final Map<String, Set<String>> books = new HashMap<>();
        IntStream.range(0, 4).forEach(i -> subscribe(line, "early" + i + BOOK));
        served.administer(new ChangeSetting().account(ANN).key(SettingKey.MAX_LIVE_ORDERS).value(2 * DEEP));
        bid(ann, 1, DEEP);
        IntStream.range(0, 4).forEach(i -> line.send("V", "262=late" + i + BOOK));
        int snapshots = 0;
        for (int states = 0; states < 4;) {
            final String message = apply(line.receive(), books);
            snapshots += message.contains("|35=W|") ? 1 : 0;
            if (message.contains("|35=f|")) {
                states++;
                bid(ann, DEEP + states, DEEP + states);
            }
        }
        changeState(1, InstrumentState.HALTED);
        String message;
        do {
            message = apply(line.receive(), books);
        } while (!message.contains("|326=2|"));

        assertThat(snapshots).as("four were requested, and four replace increments").isEqualTo(8);
        assertThat(books.values().stream().map(Set::size)).hasSize(8).containsOnly(DEEP + 4);
    }

    @Test
    void shouldIgnoreFieldsThatOnlyDescribeARequest() {
        final FixClient line = subscriber();
        expect(line.send("x", "320=b|559=4|15=USDT|263=1|55=BTC/USDT"), "35=y|560=0");
        expect(line.send("V", "262=a" + BOOK + "|461=MRCXXX"), "35=W|262=a");
    }

    private void bid(final Submitter trader, final int fromPrice, final int toPrice) {
        for (int price = fromPrice; price <= toPrice; price++) {
            final var outcome = trader.submit(new NewOrder().instrument(1).clientOrderId(0, price).side(Side.BUY)
                .limit(price).quantity(100 * SandboxMarket.LOT));
            if (price % 2_000 == 0 || price == toPrice) {
                assertThat(outcome.join().reason()).isEqualTo(Reason.NONE);
            }
        }
    }

    private static String apply(final String message, final Map<String, Set<String>> books) {
        final String id = FixClient.field(message, 262);
        if (message.contains("|35=W|")) {
            books.remove(id);
        }
        final Stream<String> prices = Stream.of(message.split("\\|")).filter(field -> field.startsWith("270="));
        assertThat(prices.filter(price -> !books.computeIfAbsent(id, first -> new HashSet<>()).add(price)))
            .as("levels that were announced twice").isEmpty();
        return message;
    }

    private void changeState(final int instrument, final InstrumentState state) {
        served.administer(new ChangeInstrumentState().instrument(instrument).state(state));
    }

    private FixClient subscriber() {
        final FixClient line = line("ANY", "EVERBOOK-MD").send("A", "98=0|108=300|141=Y");
        expect(line, "35=A");
        return line;
    }

    private static void subscribe(final FixClient line, final String request) {
        expect(line.send("V", "262=" + request), "35=W");
        expect(line, "35=f");
    }
}
