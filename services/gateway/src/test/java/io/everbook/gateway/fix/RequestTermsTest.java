package io.everbook.gateway.fix;

import io.everbook.embedded.EngineAccess;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.SymbolName;
import org.junit.jupiter.api.Test;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** A field that nobody has judged would be ignored, so this test names all that are. */
class RequestTermsTest extends FuturesFixture {
    private static final List<Integer> READ =
        List.of(1, 11, 18, 37, 38, 40, 41, 44, 54, 55, 59, 99, 110, 111, 126, 152, 211, 835, 836);
    private static final List<Integer> DESCRIPTIONS = List.of(
        22, 48, 106, 107, 167, 207, 223, 224, 225, 239, 240, 255, 348, 349, 350, 351, 454, 460, 461, 470, 471, 472, 543,
        691, 711, 762, 864, 873, 874, 875, 876, 947, // the instrument
        23, 58, 60, 66, 70, 75, 117, 140, 229, 354, 355, 376, 494, 513, 526, 583, 586, // notes and references
        203, 377, 453, 480, 481, 528, 529, 581, 582, 635, 660, // the customer
        12, 13, 21, 77, 100, 114, 386, 479, 497, 590, 591, 854, // choices that this exchange does not have
        220, 221, 222, 235, 662, 663, 696, 697, 698, 699, 701, 761, 841, 842, 843, 844, 846, 848, 849, 898, 913, 914,
        915, 918, 919); // details of a term that is refused

    @Test
    void shouldIgnoreOnlyFieldsThatChangeNoTrade() throws ConfigError {
        final DataDictionary dictionary = new DataDictionary("io/everbook/gateway/fix/FIX44.xml");
        final ExchangeView exchange = new ExchangeView(Map.of(1, new SymbolName("BTC", "USDT", null, null)), 1);
        exchange.begin(served.exchange().call(EngineAccess::engine).join());

        assertThat(IntStream.of(dictionary.getOrderedFields())
            .filter(tag -> dictionary.isMsgField("D", tag) || dictionary.isMsgField("G", tag))
            .filter(tag -> !READ.contains(tag) && RequestTerms.refusal(exchange, order(tag), false) == null))
            .containsExactlyInAnyOrderElementsOf(DESCRIPTIONS);
    }

    @Test
    void shouldNotOpenAPositionWithAnOrderThatAsksToCloseOne() {
        final FixClient ann = trader(ANN);
        final String order = FixClient.order("a", 1, "99").replace("BTC/USDT", PERPETUAL);

        expect(ann.send("D", order + "|77=C"), "150=8|103=11");
        expect(ann.send("D", order + "|77=C|18=E"), "150=8|58=WOULD_NOT_REDUCE");
        expect(ann.send("D", order + "|167=FOR"), "150=8|103=11");
        expect(ann.send("D", order + "|77=O|544=2|167=FUT"), "150=0");
    }

    private static Message order(final int tag) {
        final Message order = new Message();
        order.setString(Tags.SYMBOL, "BTC/USDT");
        order.setString(Tags.ORD_TYPE, "P");
        order.setString(Tags.CASH_ORDER_QTY, "1");
        order.setString(tag, "unusual");
        return order;
    }
}
