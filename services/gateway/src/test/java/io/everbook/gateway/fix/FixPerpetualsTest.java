package io.everbook.gateway.fix;

import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineSession;
import io.everbook.api.Epoch;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.gateway.sandbox.PerpetualScript;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.Side;
import io.everbook.site.access.NewKey;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static io.everbook.gateway.sandbox.GatewayFixture.expect;
import static io.everbook.gateway.sandbox.PerpetualScript.INSTRUMENT;
import static io.everbook.gateway.sandbox.PerpetualScript.ISOLATED;
import static io.everbook.gateway.sandbox.PerpetualScript.LONG;
import static io.everbook.gateway.sandbox.PerpetualScript.SHORT;
import static org.assertj.core.api.Assertions.assertThat;

/** The FIX session is a second session of the account that is liquidated. */
class FixPerpetualsTest {
    private static final int SESSION = 21;
    private static final List<String> FORCED = List.of(
        "150=0|1=11|54=2|38=8.000|58=LIQUIDATION",
        "150=F|31=88.00|32=3.000|851=2|58=LIQUIDATION",
        "150=4|14=3.000|151=0.000",
        "150=0|38=5.000|58=DELEVERAGING",
        "150=F|39=2|31=87.36|32=5.000|58=DELEVERAGING",
        "150=H|14=0.000|527=3|58=DELEVERAGING",
        "150=0|58=SETTLEMENT",
        "150=F|31=90.00|32=5.000|58=SETTLEMENT");

    private final AtomicLong nowNs = new AtomicLong(TimeUnit.DAYS.toNanos(20_000));
    private final Map<Integer, Submitter> submitters = new HashMap<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final PerpetualScript script = new PerpetualScript(this::send, nowNs::addAndGet);
    private final NewKey key = NewKey.pair();
    private final int port = FreePorts.reserve(2) + 1;
    @TempDir
    private Path directory;
    private EmbeddedExchange exchange;

    @BeforeEach
    void define() {
        start("gateway");
        script.define();
        send(1, new DefineSession().newSession(SESSION).participant(LONG));
        send(1, new ChangeSession().targetSession(SESSION).account(LONG));
        send(1, SandboxMarket.key(LONG, SandboxMarket.KEY, key));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
        opened.clear();
        submitters.clear();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportForcedFillsAndResendThemAtAnyGateway() {
        final FixClient live = logOn(SESSION, "EVERBOOK", 1, "");
        script.open().payFunding().crash();
        final List<String> received = FORCED.stream().limit(5).map(fields -> expect(live, fields)).toList();
        assertThat(received.get(4)).contains("|11=deleveraging-" + FixClient.field(received.get(4), 37))
            .doesNotContain("|851=");

        start("gateway");
        script.bust().settle();
        final FixClient resumed = logOn(SESSION, "EVERBOOK", 2, "|789=7");
        expect(resumed, FORCED.get(5) + "|43=Y|19=" + FixClient.field(received.get(4), 17));

        start("other");
        final FixClient other = logOn(SESSION, "EVERBOOK", 3, "").send("2", "7=2|16=9");
        FORCED.forEach(fields -> expect(other, fields + "|43=Y|34=" + (FORCED.indexOf(fields) + 2)));
        final FixClient reset = logOn(SESSION, "EVERBOOK", 1, "|141=Y|9017=" + FixClient.field(received.get(0), 17));
        FORCED.stream().skip(1).forEach(fields -> expect(reset, fields + "|97=Y"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCopyEachForcedFillOnceWithPositionsAndFunding() {
        final List<String> expected = List.of("150=0|448=11", "150=F|448=11",
            "35=AP|1=11|55=SOL-PERP|15=USD|704=8.000|705=0.000|734=100.00|58=TRADE",
            "35=AP|704=8.000|707=CASH|708=-0.800000|58=FUNDING",
            FORCED.get(0) + "|448=1|797=Y", FORCED.get(1),
            "35=AP|704=5.000|730=85.00|707=TVAR|708=-36.000000|58=LIQUIDATION",
            FORCED.get(2), FORCED.get(3), FORCED.get(4), "35=AP|704=0.000|708=-63.200000|58=DELEVERAGING");
        final FixClient live = logOn(LONG, "EVERBOOK-DC", 1, "|141=Y");
        script.open().payFunding().crash();
        final List<String> received = expected.stream().map(fields -> expect(live, fields)).toList();

        start("other");
        final FixClient resumed = logOn(LONG, "EVERBOOK-DC", 2, "|789=2");
        expected.forEach(fields -> expect(resumed, fields + "|43=Y"));
        for (final String numbers : List.of("|9080=Y", "")) {
            final FixClient reset =
                logOn(LONG, "EVERBOOK-DC", 1, "|141=Y|9017=" + FixClient.field(received.get(2), 721) + numbers);
            expected.stream().skip(3).forEach(fields -> expect(reset, fields));
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTakeBackALiquidationThatAPromotionHasLost() throws IOException {
        final FixClient live = logOn(SESSION, "EVERBOOK", 1, "");
        script.open().payFunding();
        final long kept = exchange.call(EmbeddedExchange::sequence).join();
        script.crash();
        final List<String> ids =
            FORCED.stream().limit(5).map(fields -> FixClient.field(expect(live, fields), 17)).toList();
        close();
        JournalCuts.promote(directory, kept, Epoch.SITES);

        start("gateway");

        final FixClient resumed = logOn(SESSION, "EVERBOOK", 2, "").send("2", "7=7|16=0");
        Stream.of("35=4", "150=H|19=" + ids.get(4), "150=4|58=LOST", "35=4", "150=H|19=" + ids.get(1), "150=4|58=LOST",
            "35=B").forEach(fields -> expect(resumed, fields));
    }

    @Test
    void shouldTradeAPerpetualAndExplainRejectionsAndCancels() {
        script.open();
        final FixClient line = logOn(SESSION, "EVERBOOK", 1, "");
        final String order = "55=SOL-PERP|60=" + FixClient.now() + "|59=1|";

        expect(line.send("D", order + "11=a|54=1|38=101|40=2|44=50"), "150=8|103=3|58=POSITION_LIMIT");
        expect(line.send("D", order + "11=b|54=1|38=50|40=2|44=50"), "150=8|103=3|58=INSUFFICIENT_BALANCE");
        expect(line.send("D", order + "11=c|54=2|38=1|40=3|99=90|9090=4"), "150=8|103=11");
        expect(line.send("D", order + "11=d|54=2|38=1|40=2|44=101|18=E"), "150=0");
        script.order(SHORT, Side.BUY, 101, 1);
        expect(line, "150=F|11=d|851=1");
        expect(line.send("D", order + "11=e|54=2|38=1|40=4|44=120|99=90|9090=2"), "150=0|636=N");
        expect(line.send("G", order + "11=f|41=e|54=2|38=1|40=4|44=120|9090=1"), "35=9");
        script.payFunding().crash();
        expect(line, "150=D|11=e|636=Y");
        expect(line, "150=4|11=e|58=LIQUIDATION");
        expect(logOn(SESSION, "EVERBOOK-MD", 1, "|141=Y").send("x", "320=a|559=0|55=SOL-PERP"), "35=y|167=FUT");
    }

    @Test
    void shouldRestateAWholeOrderAndCancelTheOtherTiedOrdersWithThePosition() {
        script.order(SHORT, Side.SELL, 100, 3);
        script.order(LONG, Side.BUY, 100, 1);
        final FixClient line = logOn(SESSION, "EVERBOOK", 1, "");
        send(SESSION, exit("whole").stop(9_900).wholePosition());
        expect(line, "150=0|11=whole|38=1.000|151=1.000|40=3|99=99.00|18=E|636=N");
        send(SESSION, exit("part").marketIfTouched(11_000).quantity(1_000).tiedToPosition());
        expect(line, "150=0|11=part|38=1.000|40=J|18=E|636=N");
        final String replace = "11=loss|41=whole|55=SOL-PERP|54=2|40=3|18=E|99=98|60=" + FixClient.now();
        expect(line.send("G", replace + "|38=2"), "35=9|39=0|58=INVALID_COMBINATION");
        expect(line.send("G", replace + "|38=1"), "150=5|11=loss|99=98.00|636=N");
        script.order(LONG, Side.BUY, 100, 2);

        script.order(ISOLATED, Side.BUY, 98, 2);
        script.order(SHORT, Side.SELL, 98, 1);
        Stream.of("150=D|378=8|39=0|38=3.000|151=3.000|636=N", "150=D|39=0|38=3.000|636=Y",
            "150=F|39=1|32=1.000|151=2.000", "150=D|39=1|38=3.000|14=1.000|151=2.000|636=N")
            .forEach(fields -> assertThat(expect(line, fields + "|11=loss|40=3|99=98.00")).doesNotContain("|44="));

        script.order(SHORT, Side.BUY, 99, 2);
        script.order(LONG, Side.SELL, 99, 2);
        expect(line, "150=4|39=4|11=part|38=1.000|14=0.000|151=0.000|58=POSITION_CLOSED");
        expect(line, "150=4|39=4|11=loss|38=3.000|14=1.000|151=0.000|58=POSITION_CLOSED");
        expect(line.send("AF", "584=all|585=7"), "150=I|911=0");
    }

    @Test
    void shouldRestateTheExitOfABracketWithEachFill() {
        final FixClient line = logOn(SESSION, "EVERBOOK", 1, "");
        send(SESSION, new NewOrderList().instrument(INSTRUMENT).bracket(
            new OrderLeg().clientOrderId("entry").side(Side.BUY).limit(10_000).quantity(3_000),
            new OrderLeg().clientOrderId("exit").side(Side.SELL).stop(9_500)));
        script.order(SHORT, Side.SELL, 100, 1);
        script.order(ISOLATED, Side.SELL, 100, 2);
        script.order(SHORT, Side.BUY, 99, 3);
        script.order(LONG, Side.SELL, 99, 3);

        Stream.of("150=0|11=entry", "150=0|11=exit|39=0|38=3.000|636=N", "150=F|11=entry|39=1",
            "150=D|11=exit|38=1.000|151=1.000|636=N", "150=D|11=exit|38=1.000|636=N", "150=F|11=entry|39=2",
            "150=D|11=exit|38=3.000|151=3.000|636=N", "150=4|11=exit|151=0.000|58=POSITION_CLOSED")
            .forEach(fields -> expect(line, fields));
    }

    private static NewSpecialOrder exit(final String name) {
        return new NewSpecialOrder().instrument(INSTRUMENT).clientOrderId(name).side(Side.SELL);
    }

    private void start(final String name) {
        final boolean isNew = exchange == null;
        close();
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(PerpetualScript.engine().conclude().amongSites()).clock(nowNs::get).conclude());
        opened.push(exchange);
        final Gateway gateway = Gateway.launch(SandboxMarket.gatewayConfig(directory.resolve(name), port, 0), exchange);
        opened.push(gateway);
        if (isNew) {
            SandboxMarket.market().forEach(command -> send(1, command));
        }
        gateway.awaitReady();
    }

    private void send(final int session, final Command<?> command) {
        SandboxMarket.require(
            command, submitters.computeIfAbsent(session, exchange::submitter).submit(command).join().reason());
    }

    private FixClient logOn(final int sender, final String target, final int number, final String more) {
        final FixClient line = new FixClient(SocketClient.connect(port), sender, target);
        opened.push(line);
        expect(line.next(number).logOn(new Signer(key), more), "35=A");
        return line;
    }
}
