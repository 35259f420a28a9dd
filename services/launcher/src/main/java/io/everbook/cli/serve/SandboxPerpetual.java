package io.everbook.cli.serve;

import io.everbook.api.Balances;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangePolicy;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.SetName;
import io.everbook.api.Transfer;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;

import java.util.UUID;
import java.util.stream.Stream;

/** Lists the sandbox's perpetual, and gives it a bid and an offer. Stateless. */
final class SandboxPerpetual {
    static final int ID = 3;

    /** The maker's usual session is not used, because a replay cancels all its orders. */
    private static final int MAKER_SESSION = DemonstrationPrices.SESSION - 1;
    private static final int BTC = 1;
    private static final int ETH = 2;
    private static final int USDT = 3;
    private static final long COIN = 100_000_000;
    private static final long LOT = COIN / 1_000;
    private static final long DOLLAR = 1_000_000;
    private static final long PRICE = 5_000_000;
    private static final long HALF_SPREAD = PRICE / 1_000;

    private SandboxPerpetual() {
    }

    static void define(final SandboxExchange served, final int maker) {
        final PerpetualSettings settings = PerpetualSettings.builder().quorum(1).markMode(MarkMode.INDEX)
            .maxPosition(5_000 * COIN).impactValue(10_000 * DOLLAR).maxAgeMs(60_000)
            .tier(0, 10_000, 50).tier(1_000_000 * DOLLAR, 25_000, 20).tier(10_000_000 * DOLLAR, 50_000, 10).build();
        Stream.of(new DefineSession().newSession(MAKER_SESSION).participant(maker),
            new ChangePolicy().extension(Perpetuals.NAME),
            new DefineInstrument().instrument(ID).tickSize(10).lotSize(LOT).priceRange(10, 20 * PRICE)
                .quantityRange(LOT, 1_000 * COIN),
            new ChangeInstrumentTerms().instrument(ID).decimals(2, 8, 8, 6),
            new ChangeInstrumentRules().instrument(ID).assets(BTC, USDT).staticPrice(PRICE),
            PerpetualCommands.definePerpetual(ID, settings),
            new SetName().kind(NameKind.ASSET).id(BTC).name("BTC"),
            new SetName().kind(NameKind.ASSET).id(ETH).name("ETH"),
            new SetName().kind(NameKind.ASSET).id(USDT).name("USDT"),
            new SetName().kind(NameKind.INSTRUMENT).id(ID).name("BTCUSDT-PERP"),
            new Transfer().requestId(new UUID(0, 1)).fromAccount(Balances.CORRECTIONS_ACCOUNT)
                .toAccount(Perpetuals.FUND_ACCOUNT).asset(USDT).amount(1_000_000 * DOLLAR))
            .forEach(served::administer);
    }

    /** Replaces the quotes of the previous start. A side stays empty if the maker is at its position limit. */
    static void quote(final SandboxExchange served, final int maker) {
        try (Submitter session = served.exchange().submitter(MAKER_SESSION)) {
            final NewOrder order = new NewOrder().instrument(ID).account(maker).quantity(1_000 * COIN);
            session.submit(new MassCancel()).join();
            session.submit(order.side(Side.BUY).limit(PRICE - HALF_SPREAD)).join();
            session.submit(order.side(Side.SELL).limit(PRICE + HALF_SPREAD)).join();
        }
    }
}
