package io.everbook.gateway.fix;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.LogOutParticipant;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetFees;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.InstrumentState;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class FixAcceptorTest extends GatewayFixture {
    private static final String LONG = "a name of thirty-six letters, =.;<>!";

    @Test
    void shouldReportAnOrderFromItsEntryToItsEndUnderTheNamesThatItWasGiven() {
        served.administer(new SetFees().instrument(1).rates(0, 1_000));
        final FixClient ann = trader(ANN);
        final FixClient bob = trader(BOB);

        expect(ann.send("D", terms(LONG, 2) + "|38=0.003|40=2|44=50000.1"),
            "35=8|34=2|11=" + LONG + "|150=0|39=0|55=BTC/USDT|44=50000.10|151=0.00300000|14=0.00000000|59=0");
        expect(bob.send("D", terms("b", 1) + "|38=0.001|40=1"), "150=0|40=1");
        assertThat(expect(bob, "150=F|39=2|31=50000.10|32=0.00100000|6=50000.1|851=2|13=3")).contains("|12=");
        expect(ann, "11=" + LONG + "|150=F|39=1|151=0.00200000|14=0.00100000|851=1");
        expect(ann.send("G", terms("second " + LONG.substring(7), 2) + "|41=" + LONG + "|38=0.004|40=2|44=50001"),
            "150=5|39=1|11=second " + LONG.substring(7) + "|41=" + LONG + "|44=50001.00|151=0.00300000");
        expect(ann.send("F", terms("c", 2) + "|41=second " + LONG.substring(7)),
            "150=4|39=4|11=c|41=second " + LONG.substring(7) + "|151=0.00000000|14=0.00100000");
        expect(ann.send("F", terms("d", 2) + "|41=second " + LONG.substring(7)), "35=9|11=d|39=4|434=1|102=0");
        expect(ann.send("G", terms("e", 2) + "|41=none|38=1|40=2|44=1"), "35=9|37=NONE|41=none|434=2|102=1");
        expect(bob.send("H", "11=b|55=BTC/USDT|54=1|790=q"), "150=I|39=2|17=0|790=q");
        expect(bob.send("H", "11=none|55=BTC/USDT|54=1"), "150=I|39=8|103=5");
        served.administer(new BustTrade().instrument(1).bust(1));
        expect(bob, "150=H|527=1|32=0.00100000");
    }

    @Test
    void shouldTakeOrderTypesByTheirStandardTags() {
        final FixClient ann = trader(ANN);
        expect(ann.send("D", FixClient.order("bid", 1, "100")), "150=0");
        expect(ann.send("D", terms("stop", 1) + "|38=0.001|40=4|99=105|44=106"), "150=0|40=4|99=105.00|636=N");
        expect(ann.send("G", terms("moved", 1) + "|41=stop|38=0.001|40=4|99=104|44=106"), "150=5|99=104.00");
        expect(ann.send("D", terms("loss", 2) + "|38=0.001|40=3|99=50"), "150=0|40=3|99=50.00|636=N");
        expect(ann.send("D", terms("peg", 1) + "|38=0.001|40=P|18=R|211=-1|835=1"), "150=0|40=P|44=99.00");
        expect(ann.send("D", terms("trails", 2) + "|38=0.001|40=P|18=a|211=5000|836=1"), "150=0|40=P|636=N");
        expect(ann.send("D", terms("post", 2) + "|38=0.001|40=2|44=100|18=6"), "150=8|58=POST_ONLY_WOULD_TRADE");
        expect(ann.send("D", terms("ice", 2) + "|38=0.009|40=2|44=104|111=0.002|59=6|126=20991231-00:00:00"), "59=6");
        assertThat(get("depth?symbol=BTCUSDT")).contains("'asks':[['104.00','0.00200000']]");

        final FixClient bob = trader(BOB);
        expect(bob.send("D", terms("cash", 1) + "|152=0.104|40=1"), "150=0|38=0.00100000");
        expect(ann, "11=ice|150=F");
        expect(ann, "11=moved|150=D|636=Y");
        expect(ann, "11=moved|150=F|39=2");
        expect(ann, "11=ice|150=F");
        ann.send("q", "11=all|530=7|60=" + FixClient.now());
        IntStream.range(0, 5).forEach(i -> expect(ann, "150=4|58=MASS_CANCEL"));
        expect(ann, "35=r|11=all|531=7|533=5");
    }

    @Test
    void shouldRefuseWhatItCannotDoAndSayWhy() {
        final FixClient ann = trader(ANN);
        Map.of("|38=1|40=2|44=1.001", "103=99|58=tag 44 is not a multiple of 0.01",
            "|38=1|40=2", "58=tag 44 is missing",
            "|38=0.000001|40=2|44=1", "103=13|58=QUANTITY_OFF_LOT",
            "|38=1|40=2|44=1|18=G", "103=11",
            "|38=1|40=2|44=1|388=0", "103=11|58=tag 388 is not supported",
            "|38=1|40=2|44=1|99=1", "103=11",
            "|38=1|40=1|44=5", "103=11",
            "|38=1|40=2|44=1|1=main", "103=15",
            "|38=99999999999999999|40=2|44=1", "103=13|58=tag 38 is too large").forEach((fields, answer) ->
                expect(ann.send("D", terms("x", 1) + fields), "35=8|150=8|11=x|54=1|55=BTC/USDT|" + answer));
        expect(ann.send("D", FixClient.order("x", 1, "1").replace("BTC", "XYZ")), "150=8|103=1|55=XYZ/USDT");
        expect(ann.send("D", FixClient.order(LONG + "!", 1, "1")), "35=3|371=11");
        expect(ann.send("D", "11=x|55=BTC/USDT"), "35=3|373=1");
        expect(ann.send("x", "320=1|559=4"), "35=j|380=3");
        expect(ann.send("q", "11=some|530=3|60=" + FixClient.now()), "35=r|531=0");
        expect(ann.send("1", "112=there?"), "35=0|112=there?|34=16");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldGoOnAtAGatewayThatKnowsNothingButTheJournal() {
        final FixClient first = trader(ANN);
        final String accepted = expect(first.send("D", FixClient.order(LONG, 2, "100")), "34=2|150=0");
        expect(first.send("1", "112=t"), "35=0|34=3");
        restart(gatewayConfig());
        order(BOB, "side=BUY&type=MARKET&quantity=0.001");

        final FixClient again = line(ANN, "EVERBOOK").next(5).logOn(signers.get(ANN), "");
        expect(again, "35=A|34=5");
        expect(again, "35=2|34=6|7=4|16=0");
        expect(again.send("2", "7=1|16=5"), "35=4|34=1|36=2|123=Y");
        assertThat(body(expect(again, "34=2|43=Y"))).isEqualTo(body(accepted));
        expect(again, "35=4|34=3|36=4");
        expect(again, "34=4|43=Y|150=F|11=" + LONG);
        expect(again, "35=4|34=5|36=6");
        again.next(4);
        expect(again.send("D", "43=Y|122=" + FixClient.now() + '|' + FixClient.order("late", 2, "100")),
            "34=7|150=0|11=late");

        expect(again.next(7).send("D", "97=Y|" + FixClient.order(LONG, 2, "100")), "150=I|39=2");
        expect(again.send("D", FixClient.order(LONG, 2, "100")), "150=8|103=6");
        expectEnd(line(ANN, "EVERBOOK").next(8).logOn(signers.get(ANN), ""), "MsgSeqNum too low, expecting 9");
        expect(line(ANN, "EVERBOOK").logOn(signers.get(ANN), "|141=Y"), "35=A|34=1|141=Y");
        expectEnd(again, "logged on through another connection");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSayWhichMessagesItNoLongerKeeps() {
        restart(gatewayConfig().spoolMb(1));
        final FixClient ann = trader(ANN);
        for (int i = 0; i < 9_000; i++) {
            ann.send("H", "11=none|55=BTC/USDT|54=1").receive();
        }
        long next = 1;
        String message = ann.send("2", "7=1|16=0").receive();
        for (; !message.contains("|35=j|"); message = ann.receive()) {
            assertThat(FixClient.field(message, 34)).isEqualTo(Long.toString(next));
            next = message.contains("|35=4|") ? Long.parseLong(FixClient.field(message, 36)) : next + 1;
        }
        assertThat(next).isEqualTo(9_002);
        assertThat(FixClient.field(message, 58)).matches("messages 1 to \\d{4} are no longer kept.*");
        expectEnd(line(ANN, "EVERBOOK-DC").logOn(signers.get(ANN), "|141=Y|9017=0"), "reports are kept from");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCancelForWhoHasLeftAndNotForWhoIsBackInTime() {
        final FixClient first = line(ANN, "EVERBOOK").logOn(signers.get(ANN), "|9013=2000");
        expect(first, "35=A");
        expect(first.send("D", FixClient.order("stays", 1, "100")), "150=0");
        first.close();
        final FixClient second = line(ANN, "EVERBOOK").next(3).logOn(signers.get(ANN), "|9013=2000");
        expect(second, "35=A|34=3");

        assertThat(losesItsBidsWithin(3)).isFalse();
        second.close();
        assertThat(losesItsBidsWithin(30)).isTrue();
    }

    private boolean losesItsBidsWithin(final long seconds) {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() - endNs < 0) {
            if (hasNoBids()) {
                return true;
            }
        }
        return false;
    }

    /** Slowly: an address may ask for the book 240 times a minute. */
    private boolean hasNoBids() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(250));
        final String depth = get("depth?symbol=BTCUSDT");
        assertThat(depth).contains("'bids'");
        return depth.contains("'bids':[]");
    }

    @Test
    void shouldCopyAFirmsReportsFromAnyExecIdOn() {
        final FixClient ann = trader(ANN);
        final String first = FixClient.field(expect(ann.send("D", FixClient.order("1", 2, "100")), "150=0"), 17);
        order(BOB, "side=BUY&type=MARKET&quantity=0.001");
        final String fill = expect(ann, "150=F");

        final FixClient copy = line(ANN, "EVERBOOK-DC").logOn(signers.get(ANN), "|141=Y|9017=" + first);
        expect(copy, "35=A");
        assertThat(expect(copy, "448=2|797=Y")).contains(body(fill));
        order(ANN, "side=BUY&type=LIMIT&price=1&quantity=1&newClientOrderId=json");
        expect(copy, "11=json|150=0");
        expectEnd(line(BOB, "EVERBOOK-DC").logOn(signers.get(ANN), "|141=Y"), "wrong credentials");
    }

    @Test
    void shouldShowBooksTradesAndStatesToAnybody() {
        order(ANN, "side=SELL&type=LIMIT&price=101&quantity=2");
        final FixClient watcher = line("ANYBODY", "EVERBOOK-MD").send("A", "98=0|108=30|141=Y");
        expect(watcher, "35=A");
        expect(watcher.send("x", "320=l|559=4"), "35=y|146=2|55=BTC/USDT|55=ETH/USDT|561=0.00001000");
        expect(watcher.send("V", "262=no|263=1|264=0|267=1|269=0|146=1|55=NONE"), "35=Y|262=no|281=0");
        expect(watcher.send("V", "262=e|263=0|264=1|267=1|269=0|146=1|55=ETH/USDT"), "35=W|268=0");
        expect(watcher.send("V", "262=m|263=1|264=0|265=1|267=3|269=0|269=1|269=2|146=1|55=BTC/USDT"),
            "35=W|268=1|269=1|270=101.00|271=2.00000000|346=1");
        expect(watcher, "35=f|326=17");

        order(BOB, "side=BUY&type=LIMIT&price=101&quantity=3");
        expect(watcher, "35=X|268=3|279=2|269=1|279=0|269=0|271=1.00000000|269=2|271=2.00000000");
        served.administer(new ChangeInstrumentState().instrument(1).state(InstrumentState.HALTED));
        expect(watcher, "35=f|326=2");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLetInByKeysOfTheLogAsLongAsTheyHold() {
        final NewKey password = NewKey.secret();
        served.administer(SandboxMarket.key(ANN, "desk", password));
        served.administer(SandboxMarket.key(BOB, "far", NewKey.secret()).networks("10.0.0.0/8"));
        expectEnd(line(ANN, "EVERBOOK").send("A", "98=0|108=30|553=desk|554=guess"), "wrong credentials");
        expectEnd(line(BOB, "EVERBOOK").send("A", "98=0|108=30|553=desk|554=" + password.own()), "unknown key");
        expectEnd(line(BOB, "EVERBOOK").logOn(signers.get(ANN), ""), "wrong credentials");
        expectEnd(line(ANN, "OTHER").logOn(signers.get(ANN), ""), "TargetCompID");

        final FixClient ann = line(ANN, "EVERBOOK").send("A", "98=0|108=30|553=desk|554=" + password.own());
        expect(ann, "35=A|34=1");
        served.administer(new RevokeKey().participant(ANN).name("desk"));
        expectEnd(ann, "revoked");
        final FixClient bob = trader(BOB);
        served.administer(new LogOutParticipant().participant(BOB));
        expectEnd(bob, "the operator has disconnected");
    }

    private static String terms(final String name, final int side) {
        return "11=" + name + "|55=BTC/USDT|54=" + side + "|60=" + FixClient.now();
    }

    private static String body(final String message) {
        return message.substring(message.indexOf("|37="), message.lastIndexOf("|10="));
    }
}
