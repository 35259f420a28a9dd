package io.everbook.testkit.verify.gateway;

import org.knowm.xchange.Exchange;
import org.knowm.xchange.ExchangeFactory;
import org.knowm.xchange.ExchangeSpecification;
import org.knowm.xchange.binance.BinanceExchange;
import org.knowm.xchange.binance.dto.trade.BinanceCancelOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceQueryOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceTradeHistoryParams;
import org.knowm.xchange.currency.Currency;
import org.knowm.xchange.currency.CurrencyPair;
import org.knowm.xchange.dto.Order;
import org.knowm.xchange.dto.trade.LimitOrder;
import org.knowm.xchange.dto.trade.MarketOrder;
import org.knowm.xchange.dto.trade.StopOrder;
import org.knowm.xchange.instrument.Instrument;
import org.knowm.xchange.service.marketdata.MarketDataService;
import org.knowm.xchange.service.trade.TradeService;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Trades through XChange's Binance module. It needs its own JVM, in which it restricts all URLs to one port. */
final class XChangeTrader {
    private static final Instrument PAIR = CurrencyPair.BTC_USDT;
    private static final int TIMEOUT_MS = 60_000;

    private XChangeTrader() {
    }

    /** The arguments are the JSON port and the directory of the keys. */
    public static void main(final String[] args) throws IOException {
        final URL gateway = new URL("http://127.0.0.1:" + args[0]);
        URL.setURLStreamHandlerFactory(protocol -> protocol.startsWith("http") ? new OnlyGateway(gateway) : null);
        try (ServerSocket decoy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(new URL("http://127.0.0.1:" + decoy.getLocalPort())::openConnection)
                .hasMessageContaining("refused to connect");
        }
        trade(connect(gateway, Path.of(args[1], "2.hmac")), connect(gateway, Path.of(args[1], "3.hmac")));
        System.out.println("DONE");
    }

    private static Exchange connect(final URL gateway, final Path key) throws IOException {
        final ExchangeSpecification settings = new BinanceExchange().getDefaultExchangeSpecification();
        settings.setSslUri(gateway.toString());
        settings.setHost(gateway.getHost());
        settings.setApiKey(key.getFileName().toString());
        settings.setSecretKey(Files.readString(key).strip());
        settings.setHttpReadTimeout(TIMEOUT_MS);
        settings.setExchangeSpecificParametersItem("recvWindow", TIMEOUT_MS);
        return ExchangeFactory.INSTANCE.createExchange(settings);
    }

    private static void trade(final Exchange ann, final Exchange bob) throws IOException {
        assertThat(ann.getExchangeMetaData().getInstruments().get(PAIR).getPriceScale()).isEqualTo(2);
        final TradeService orders = ann.getTradeService();
        final String id = orders.placeLimitOrder(new LimitOrder.Builder(Order.OrderType.BID, PAIR)
            .originalAmount(BigDecimal.TEN).limitPrice(new BigDecimal(100)).build());
        bob.getTradeService().placeMarketOrder(new MarketOrder(Order.OrderType.ASK, BigDecimal.ONE, PAIR));

        assertThat(orders.getOpenOrders().getOpenOrders()).extracting(Order::getId).containsExactly(id);
        assertThat(orders.getTradeHistory(new BinanceTradeHistoryParams(CurrencyPair.BTC_USDT)).getUserTrades())
            .extracting(trade -> trade.getOrderId() + " at " + trade.getPrice()).containsExactly(id + " at 100.00");
        assertThat(ann.getAccountService().getAccountInfo().getWallet().getBalance(Currency.USDT).getFrozen())
            .isEqualByComparingTo("900");
        assertThat(ann.getAccountService().getDynamicTradingFeesByInstrument().get(PAIR).getTakerFee()).isZero();

        final MarketDataService market = ann.getMarketDataService();
        assertThat(market.getTicker(PAIR).getLast()).isEqualByComparingTo("100");
        assertThat(market.getOrderBook(PAIR).getBids().get(0).getOriginalAmount()).isEqualByComparingTo("9");
        assertThat(market.getTrades(PAIR).getTrades().get(0).getPrice()).isEqualByComparingTo("100");

        final String stop = orders.placeStopOrder(new StopOrder.Builder(Order.OrderType.ASK, PAIR)
            .originalAmount(BigDecimal.ONE).stopPrice(BigDecimal.TEN).intention(StopOrder.Intention.STOP_LOSS).build());
        assertThat(orders.cancelOrder(new BinanceCancelOrderParams(PAIR, id))).isTrue();
        assertThat(orders.getOrder(new BinanceQueryOrderParams(PAIR, id), new BinanceQueryOrderParams(PAIR, stop)))
            .extracting(Order::getStatus).containsExactly(Order.OrderStatus.CANCELED, Order.OrderStatus.NEW);
    }

    /** A URL that is resolved against the gateway's inherits the JDK's own handler. */
    private static final class OnlyGateway extends URLStreamHandler {
        private final URL gateway;

        private OnlyGateway(final URL gateway) {
            this.gateway = gateway;
        }

        @Override
        protected URLConnection openConnection(final URL url) throws IOException {
            if (!url.toString().startsWith(gateway + "/")) {
                throw new IOException("refused to connect to " + url.getAuthority());
            }
            return new URL(gateway, url.toString()).openConnection(Proxy.NO_PROXY);
        }

        @Override
        protected URLConnection openConnection(final URL url, final Proxy proxy) throws IOException {
            return openConnection(url);
        }
    }
}
