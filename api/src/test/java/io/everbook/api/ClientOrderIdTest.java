package io.everbook.api;

import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.OrderLegDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HexFormat;
import java.util.UUID;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ClientOrderIdTest {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "web-2026", "sixteen letters!", "dd4f1a5e-7b5c-4a6e-9d1b-0a1b2c3d4e5f",
        "00000000-0000-0000-0000-000000000007"})
    void shouldGiveBackTheTextThatWasGiven(final String text) {
        new NewOrder().clientOrderId(text).encode(buffer, 0, 1, 2, 3, 4);
        assertThat(ClientOrderId.text(newOrderId())).isEqualTo(text);

        new CancelOrder().clientOrderId(text).encode(buffer, 0, 1, 2, 3, 4);
        final CancelOrderDecoder cancel = new CancelOrderDecoder().wrapAndApplyHeader(buffer, 0, header);
        assertThat(ClientOrderId.text(cancel.clientOrderId())).isEqualTo(text);
    }

    @Test
    void shouldGiveBackTheUuidThatWasGiven() {
        final UUID id = UUID.randomUUID();
        new NewOrder().clientOrderId(id).encode(buffer, 0, 1, 2, 3, 4);

        assertThat(ClientOrderId.uuid(newOrderId())).as(id.toString()).isEqualTo(id);
        assertThat(ClientOrderId.text(newOrderId())).isEqualTo(id.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"seventeen letters", "Grüße", "tab\t", "null\0", "1-1-1-1-1 but thirty-six characters.",
        "DD4F1A5E-7B5C-4A6E-9D1B-0A1B2C3D4E5F", "61626300-0000-0000-0000-000000000000"})
    void shouldRefuseATextThatWouldComeBackAsAnother(final String text) {
        final NewOrder order = new NewOrder().clientOrderId("kept");

        assertThatThrownBy(() -> order.clientOrderId(text)).hasMessageContaining(text)
            .hasMessageContaining("up to 16 ASCII characters");
        order.encode(buffer, 0, 1, 2, 3, 4);
        assertThat(ClientOrderId.text(newOrderId())).isEqualTo("kept");
    }

    @Test
    void shouldTakeTextsWhereverAnOrderIsNamed() {
        final UUID id = ClientOrderId.parse("a");
        assertThat(bytes(new NewSpecialOrder().clientOrderId("a"))).isEqualTo(bytes(new NewSpecialOrder()
            .clientOrderId(id.getMostSignificantBits(), id.getLeastSignificantBits())));
        assertThat(bytes(new AmendOrder().clientOrderId("a").newClientOrderId("b")))
            .isEqualTo(bytes(new AmendOrder().clientOrderId(id).newClientOrderId(ClientOrderId.parse("b"))));
        assertThat(bytes(new AmendSpecialOrder().clientOrderId("a").newClientOrderId("b")))
            .isEqualTo(bytes(new AmendSpecialOrder().clientOrderId(id).newClientOrderId(ClientOrderId.parse("b"))));
        final NewOrderList list = new NewOrderList().oco(new OrderLeg().clientOrderId("a"), new OrderLeg());
        list.encode(buffer, 0, 1, 2, 3, 4);
        final int leg = MessageHeaderDecoder.ENCODED_LENGTH + NewOrderListDecoder
            .leg1EncodingOffset();
        assertThat(new OrderLegDecoder().wrap(buffer, leg).clientOrderIdHigh()).isEqualTo(id.getMostSignificantBits());
    }

    private String bytes(final Command<?> command) {
        final int length = command.encode(buffer, 0, 1, 2, 3, 4);
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private ClientOrderIdDecoder newOrderId() {
        return new NewOrderDecoder().wrapAndApplyHeader(buffer, 0, header).clientOrderId();
    }
}
