package io.everbook.gateway.binary;

import io.everbook.api.NewOrder;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Side;

import java.io.EOFException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A sandbox whose gateway has both binary ports. */
abstract class BinaryFixture extends GatewayFixture {
    static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    static final long PRICE = 5_000_000;

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().binary(ANY_PORT).binaryFeed(ANY_PORT);
    }

    GatewayConfig binaryOnly() {
        return new GatewayConfig().directory(directory.resolve("gateway")).binary(ANY_PORT).binaryFeed(ANY_PORT);
    }

    BinaryClient connect(final int port) {
        return closedLater(new BinaryClient(SocketClient.connect(port)));
    }

    BinaryClient sendLogon(final int session, final long number, final int graceMs) {
        return connect(served.gateway().binaryPort()).login("", number)
            .send('U', BinaryClient.logon(session, signers.get(session), 0, graceMs));
    }

    /** Returns a connection whose next event is the first after its LogonAccepted. */
    BinaryClient loggedOn(final int session) {
        final BinaryClient line = sendLogon(session, 0, 0);
        assertThat(line.receive().type()).isEqualTo('A');
        expect(line, LogonAcceptedDecoder.TEMPLATE_ID);
        return line;
    }

    static NewOrder order(final long id, final Side side, final long price) {
        return new NewOrder().instrument(1).clientOrderId(0, id).side(side).limit(price)
            .quantity(100 * SandboxMarket.LOT);
    }

    static BinaryClient.Packet expect(final BinaryClient line, final int template) {
        final BinaryClient.Packet event = line.receive();
        assertThat(event.type()).as(event.text()).isEqualTo('S');
        assertThat(event.templateId()).isEqualTo(template);
        return event;
    }

    static long numberOf(final BinaryClient.Packet event) {
        return new EventHeaderDecoder().wrap(event.payload(), MessageHeaderDecoder.ENCODED_LENGTH).eventNumber();
    }

    /** Skips events, and returns the reason and any other packets up to the end of the connection. */
    static String ending(final BinaryClient line) {
        final List<String> last = new ArrayList<>();
        assertThatThrownBy(() -> Stream.generate(line::receive).filter(packet -> packet.type() != 'S')
            .forEach(packet -> last.add(packet.type() + packet.text()))).hasCauseInstanceOf(EOFException.class);
        return String.join(" ", last);
    }
}
