package io.everbook.gateway;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineInstrument;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.SetName;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;

/** A gateway without symbol settings. */
class LoggedSymbolsTest extends GatewayFixture {
    private static final String BID = "side=BUY&type=LIMIT&price=100&quantity=0.002";

    @Override
    protected GatewayConfig gatewayConfig() {
        final InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return new GatewayConfig().directory(directory.resolve("gateway")).fix(any).json(any).jsonLimits(0, 0);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldServeANewListingAndFollowItsNames() {
        final FixClient ann = trader(ANN);
        served.administer(new DefineInstrument().instrument(9));
        served.administer(new ChangeInstrumentTerms().instrument(9).decimals(2, 8, 8, 6));
        served.administer(new ChangeInstrumentRules().instrument(9).assets(1, 3));
        assertThat(order(BOB, BID)).contains("Invalid symbol");

        name(NameKind.INSTRUMENT, 9, "BTC/USDT");
        assertThat(order(BOB, BID)).contains("'BTCUSDT'", "'100.00'");
        assertThat(get("depth?symbol=BTCU/SDT")).contains("Invalid symbol");
        expect(ann.send("D", FixClient.order("a", 2, "101")), "150=0|55=BTC/USDT|44=101.00");
        final JsonClient trades = socket("/ws/btcusdt@trade");

        name(NameKind.ASSET, 3, "USD");
        name(NameKind.INSTRUMENT, 9, "XBT");
        assertThat(get("exchangeInfo")).contains("'symbol':'XBT'", "'baseAsset':'XBT'", "'quoteAsset':'USD'");
        assertThat(order(BOB, BID)).contains("Invalid symbol");
        call(BOB, "POST", "order", "symbol=XBT&side=BUY&type=MARKET&quantity=0.0005");
        expect(ann, "150=F|55=XBT");
        assertThat(next(trades)).contains("'s':'XBT'");

        served.administer(new ChangeInstrumentState().instrument(9).state(InstrumentState.HALTED));
        served.administer(new RemoveInstrument().instrument(9));
        expect(ann, "150=4|55=XBT");
        assertThat(get("exchangeInfo")).contains("'symbols':[]");
    }

    @Test
    void shouldServeSymbolsInMixedCaseAndOfDigits() {
        final FixClient ann = trader(ANN);
        served.administer(new DefineInstrument().instrument(9));
        served.administer(new ChangeInstrumentTerms().instrument(9).decimals(2, 8, 8, 6));
        served.administer(new ChangeInstrumentRules().instrument(9).assets(1, 3));
        name(NameKind.INSTRUMENT, 9, "BTC/USDT");
        expect(ann.send("D", FixClient.order("a", 2, "101")), "150=0");

        name(NameKind.INSTRUMENT, 9, "stETH/USDT");
        final JsonClient trades = socket("/ws/stethusdt@trade");
        assertThat(get("exchangeInfo")).contains("'symbol':'stETHUSDT'", "'baseAsset':'stETH'");
        assertThat(get("depth?symbol=STETHUSDT")).contains("'101.00'");
        call(BOB, "POST", "order", "symbol=stETHUSDT&side=BUY&type=MARKET&quantity=0.0005");
        expect(ann, "150=F|55=stETH/USDT");
        assertThat(next(trades)).contains("'s':'stETHUSDT'");

        name(NameKind.INSTRUMENT, 9, "0700");
        assertThat(call(BOB, "POST", "order", "symbol=0700&side=BUY&type=MARKET&quantity=0.0005"))
            .contains("'symbol':'0700'");
        expect(ann, "150=F|55=0700");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPreferASettingAndReturnToTheLogFromACheckpoint() throws IOException {
        name(NameKind.INSTRUMENT, 1, "XBT/USDT");
        name(NameKind.INSTRUMENT, 2, "BTC/USDT");
        restart(gatewayConfig().symbol(1, "BTC/USDT"));
        assertThat(get("exchangeInfo")).containsOnlyOnce("BTCUSDT").doesNotContain("XBT");
        assertThat(order(BOB, BID)).startsWith("200");

        served.gateway().close();
        final long first = served.exchange().sequence();
        served.exchange().snapshot().join();
        served.close();
        JournalCuts.removeBefore(directory, first);
        restart(gatewayConfig());
        assertThat(call(BOB, "GET", "openOrders", "symbol=XBTUSDT")).contains("'XBTUSDT'");

        name(NameKind.INSTRUMENT, 1, "WBTC/USDT");
        assertThat(call(BOB, "GET", "openOrders", "symbol=WBTCUSDT")).contains("'WBTCUSDT'");
    }

    private void name(final NameKind kind, final int id, final String name) {
        served.administer(new SetName().kind(kind).id(id).name(name));
        final long sequence = served.exchange().sequence();
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (served.gateway().status().sequence() < sequence) {
            assertThat(System.nanoTime() - deadlineNs).as("the gateway reads the name").isNegative();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }
}
