package io.everbook.gateway.binary;

import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.Remark;
import io.everbook.api.RevokeKey;
import io.everbook.gateway.LoadBalancerSettings;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.CustomerLogonEncoder;
import io.everbook.protocol.DeadMansSwitchSetDecoder;
import io.everbook.protocol.FeedPacketDecoder;
import io.everbook.protocol.FeedSnapshotPacketDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderRepeatedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

class BinaryEntryTest extends BinaryFixture {
    private static final String WRONG =
        "+unknown key, wrong credentials, or the key is not authorised for this service JA";

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @Test
    void shouldTradeForTheAuthenticatedSessionWhateverTheHeaderSays() {
        final BinaryClient ann = loggedOn(ANN);
        final BinaryClient bob = loggedOn(BOB);
        final UnsafeBuffer forged = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
        final int length = order(1, Side.BUY, PRICE).encode(forged, 0, 77, BOB, 999, 0);

        ann.send('U', Arrays.copyOf(forged.byteArray(), length));
        final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder()
            .wrapAndApplyHeader(expect(ann, OrderAcceptedDecoder.TEMPLATE_ID).payload(), 0, header);
        bob.send(order(1, Side.SELL, PRICE), true);

        assertThat(List.of(accepted.header().session(), accepted.account())).containsOnly(ANN);
        assertThat(numberOf(expect(ann, OrderExecutedDecoder.TEMPLATE_ID)))
            .isEqualTo(accepted.header().eventNumber() + 1);
        expect(bob, OrderAcceptedDecoder.TEMPLATE_ID);
        expect(bob, OrderExecutedDecoder.TEMPLATE_ID);
        assertThat(call(ANN, "GET", "myTrades", "symbol=BTCUSDT")).contains("'price':'50000.00");
    }

    @Test
    void shouldReplayEveryEventOnceAfterRestartsOfAGatewayThatIsOnlyBinary() {
        restart(binaryOnly());
        final BinaryClient first = loggedOn(ANN);
        final int orders = 3_000;
        IntStream.rangeClosed(1, orders).forEach(id -> first.send(order(id, Side.BUY, 1 + id), id == orders));
        final List<BinaryClient.Packet> live = Stream.generate(first::receive).limit(orders).toList();
        restart(binaryOnly());

        final BinaryClient second = sendLogon(ANN, numberOf(live.get(7)), 0);

        assertThat(second.receive().text()).isEqualTo("%10d%20d".formatted(0, numberOf(live.get(7))));
        assertThat(Stream.generate(second::receive).limit(orders - 7).toList()).isEqualTo(live.subList(7, orders));
        assertThat(numberOf(expect(second, LogonAcceptedDecoder.TEMPLATE_ID)))
            .isEqualTo(numberOf(live.get(orders - 1)) + 1);
        second.send(order(orders, Side.BUY, 1), true);
        expect(second, OrderRepeatedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldGiveTheSameRejectionForAWrongSignatureAndAnUnknownSession() {
        final BinaryClient running = loggedOn(ANN);
        for (final int session : List.of(ANN, 999)) {
            assertThat(ending(connect(served.gateway().binaryPort()).login("", 1)
                .send('U', BinaryClient.logon(session, signers.get(BOB), 0, 0)))).isEqualTo(WRONG);
        }

        running.send(order(1, Side.BUY, PRICE), true);
        expect(running, OrderAcceptedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldRejectAnOldLogonAnotherGenerationAndANumberInTheFuture() {
        final byte[] old = BinaryClient.logon(ANN, signers.get(ANN), 0, 0);
        new CustomerLogonEncoder().wrap(new UnsafeBuffer(old), MessageHeaderDecoder.ENCODED_LENGTH).timeNs(1);
        final int port = served.gateway().binaryPort();

        assertThat(ending(connect(port).login("", 1).send('U', old))).contains("more than 60 s").endsWith("JA");
        assertThat(ending(connect(port).login("7", 1).send('U', BinaryClient.logon(ANN, signers.get(ANN), 0, 0))))
            .contains("the generation is now 0").endsWith("JS");
        assertThat(ending(sendLogon(ANN, 1_000, 0))).contains("the requested number is 1000").endsWith("JS");
        assertThat(ending(connect(port).login("", 2).send('U', BinaryClient.logon(ANN, signers.get(ANN), 5, 0))))
            .contains("the end of generation 5 is not known").endsWith("JS");
    }

    @Test
    void shouldRefuseBadInputWithItsCauseAndLogNothing() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
        final Map<String, Command<?>> refused = Map.of(
            "is not a command for customers", new Remark(),
            "but the header states 80 and the packet holds 93", order(1, Side.BUY, PRICE).memo(new byte[1]));
        refused.forEach((reason, command) -> {
            final BinaryClient line = loggedOn(ANN);
            final long before = served.exchange().call(exchange -> exchange.sequence()).join();
            line.send('U', Arrays.copyOf(buffer.byteArray(), command.encode(buffer, 0, 0, 0, 0, 0)));
            assertThat(ending(line)).contains(reason);
            assertThat(served.exchange().call(exchange -> exchange.sequence()).join()).isEqualTo(before);
        });
        final int port = served.gateway().binaryPort();
        assertThat(ending(connect(port).send('U', new byte[8]))).contains("must be a Login Request");
        assertThat(ending(connect(port).send('L', new byte[3]))).contains("Login Request is malformed");
        final BinaryClient browser = connect(port);
        browser.write("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII), true);
        assertThat(ending(browser)).contains("length must be from 1 to 1024");
    }

    @Test
    void shouldLetTheNewestLogonOfEitherProtocolTakeTheSession() {
        final BinaryClient first = loggedOn(ANN);
        final BinaryClient second = loggedOn(ANN);
        assertThat(ending(first)).contains("another connection");

        final FixClient fix = trader(ANN);
        assertThat(ending(second)).contains("another connection");

        loggedOn(ANN);
        expectEnd(fix, "another connection");
    }

    @Test
    void shouldRejectOrdersAboveTheThrottleAndStayConnected() {
        served.administer(new ChangeSession().targetSession(ANN).account(ANN).throttle(1, TimeUnit.MINUTES.toNanos(1)));
        final BinaryClient ann = loggedOn(ANN);

        IntStream.rangeClosed(1, 3).forEach(id -> ann.send(order(id, Side.BUY, PRICE), true));

        expect(ann, OrderAcceptedDecoder.TEMPLATE_ID);
        assertThat(Stream.generate(() -> expect(ann, CommandRejectedDecoder.TEMPLATE_ID)).limit(2)
            .map(event -> new CommandRejectedDecoder().wrapAndApplyHeader(event.payload(), 0, header).reason()))
            .containsOnly(Reason.THROTTLED);
    }

    @Test
    void shouldShareAnAddressesLimitWithFixAndWaiveItOnlyForTraders() {
        restart(gatewayConfig().maxConnections(10, 1));
        trader(BOB);

        assertThat(ending(connect(served.gateway().binaryFeedPort()).login("", 1))).contains("too many connections");
        final BinaryClient ann = loggedOn(ANN);
        ann.send(order(1, Side.BUY, PRICE), true);
        expect(ann, OrderAcceptedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldCountTheAddressesThatAProxyStatesAtBothPorts() {
        restart(gatewayConfig().maxConnections(10, 1)
            .loadBalancer(new LoadBalancerSettings().trustedProxies("127.0.0.1").binaryProxyProtocol(true)));
        final int feed = served.gateway().binaryFeedPort();

        assertThat(proxied(served.gateway().binaryPort(), "192.0.2.1").login("", 0)
            .send('U', BinaryClient.logon(ANN, signers.get(ANN), 0, 0)).receive().type()).isEqualTo('A');
        assertThat(ending(proxied(feed, "192.0.2.1").login("", 1))).contains("too many connections");
        assertThat(proxied(feed, "192.0.2.2").login("", 1).receive().type()).isEqualTo('A');
    }

    private BinaryClient proxied(final int port, final String source) {
        final BinaryClient line = connect(port);
        line.write(("PROXY TCP4 " + source + " 127.0.0.1 4711 " + port + "\r\n").getBytes(US_ASCII), true);
        return line;
    }

    @Test
    void shouldDisconnectWhenTheKeyIsRevoked() {
        final BinaryClient line = loggedOn(ANN);

        served.administer(new RevokeKey().participant(ANN).name(SandboxMarket.KEY));

        assertThat(ending(line)).isEqualTo("+the key is revoked or has expired");
    }

    @Test
    void shouldSayWhyItLeavesWhenTheGatewayDrains() {
        final BinaryClient line = loggedOn(ANN);

        served.gateway().drain();

        assertThat(ending(line)).isEqualTo("+the gateway is shutting down");
    }

    @Test
    void shouldCancelTheOrdersOfAClientThatFallsSilent() {
        restart(binaryOnly());
        final BinaryClient ann = sendLogon(ANN, 0, 1_000);
        assertThat(ann.receive().type()).isEqualTo('A');
        expect(ann, LogonAcceptedDecoder.TEMPLATE_ID);
        expect(ann, DeadMansSwitchSetDecoder.TEMPLATE_ID);
        ann.send(order(1, Side.BUY, PRICE), true);
        expect(ann, OrderAcceptedDecoder.TEMPLATE_ID);
        final BinaryClient feed = connect(served.gateway().binaryFeedPort()).login("", 1);
        feed.receive();
        expect(feed, FeedSnapshotPacketDecoder.TEMPLATE_ID);

        assertThat(ending(ann)).contains("has arrived for 3 s");

        expect(feed, FeedPacketDecoder.TEMPLATE_ID);
        assertThat(served.exchange().call(exchange -> exchange.book(1).levels(Side.BUY)).join()).isZero();
    }
}
