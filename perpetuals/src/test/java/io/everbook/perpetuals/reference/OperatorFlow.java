package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.MILLION;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.Reopen;
import io.everbook.api.SetFees;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.SteerReopening;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.PremiumMode;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Steering;
import java.util.List;
import java.util.Set;

/** Lists perpetuals with random terms, and sends the operator's commands. */
final class OperatorFlow {
    private static final int OPERATOR = EngineFixture.OPERATOR;
    private static final long SECOND_NS = 1_000_000_000;

    private final Driver driver;
    private final Model model;
    private final Dice dice;
    private final MarketChanges changes;

    OperatorFlow(final Driver driver) {
        this.driver = driver;
        model = driver.model;
        dice = driver.dice;
        changes = driver.follower.changes;
    }

    void list(final int id, final Asset asset) {
        final boolean isTiny = driver.scale < MILLION;
        final long tick = dice.of(1, 1, isTiny ? 2 : 5);
        final long k = isTiny ? dice.of(1, 1, 2) : dice.of(1, 7, 1_000);
        final long price = isTiny ? dice.of(20, 60) : dice.of(1_000, 50_000, driver.scale / k / 200 * 10);
        final Contract contract = new Contract(tick, dice.of(1, 3, 100), k, price * dice.of(2, 12), price);
        final Market market = new Market(id, asset, contract);
        driver.exchange.accept(OPERATOR, new DefineInstrument().instrument(id).tickSize(tick)
            .lotSize(contract.lotSize()).priceRange(tick, contract.maxPrice())
            .quantityRange(contract.lotSize(), market.quantity(1L << 55)));
        driver.exchange.accept(OPERATOR,
            new ChangeInstrumentTerms().instrument(id).base(0, 1, 1).quote(6, k, contract.lotSize()));
        driver.exchange.accept(OPERATOR, new SetOrderLimits().instrument(id).maxIcebergParts(1_000));
        market.bands = new Bands(0, 0, 0, 0, 0, 0);
        driver.exchange.accept(OPERATOR, rules(market, market.bands));
        market.hasSafeguards = driver.exchange.engine().logicVersion() >= 8;
        market.hasCrashRules = driver.exchange.engine().logicVersion() >= 9;
        model.markets.add(market);
        asset.markets.add(market);
        for (int account = 1; account <= model.accounts; account++) {
            final Unit cross = asset.crossUnits.computeIfAbsent(account, key -> new Unit(key, asset));
            market.positions.put(account, new Position(market, cross));
            cross.positions.add(market.positions.get(account));
        }
        final PerpetualSettings settings = settings(market);
        send(PerpetualCommands.definePerpetual(id, settings), () -> changes.configure(market, settings),
            id, contract, settings);
    }

    void next(final Market market, final long price) {
        final int id = market.id;
        switch (dice.below(16)) {
            case 0, 1 -> {
                final PerpetualSettings settings = settings(market);
                send(PerpetualCommands.changePerpetual(id, settings), () -> changes.configure(market, settings),
                    id, settings);
            }
            case 2, 3 -> {
                final Bands bands = new Bands(
                    (int) dice.of(0, 3_000), (int) dice.of(0, 0, 200, 1_000), (int) dice.of(0, 0, 500), 0, 0, 0);
                send(rules(market, bands), () -> market.bands = bands, id, bands);
            }
            case 4, 5 -> setFees(market);
            case 6, 7 -> enter(market, dice.of(List.of(InstrumentState.OPENING_AUCTION, InstrumentState.OPENING_AUCTION,
                InstrumentState.CLOSING_AUCTION, InstrumentState.HALTED, InstrumentState.CANCEL_ONLY,
                InstrumentState.POST_ONLY, InstrumentState.LIMIT_ONLY)));
            case 8 -> outage(market);
            case 9 -> send(PerpetualCommands.endPause(id), () -> changes.endPause(market, "ended by the operator"),
                "end pause", id);
            case 10 -> {
                final boolean allowed = dice.oneIn(4);
                send(PerpetualCommands.overrideWithdrawals(market.asset.id, allowed),
                    () -> market.asset.isOverridden = allowed, "override", market.asset.id, allowed);
            }
            default -> correct(market, dice.oneIn(2) ? 0 : price);
        }
    }

    void raiseVersion() {
        final int version = driver.exchange.engine().logicVersion() + 1;
        send(new ChangeLogicVersion().logicVersion(version), () -> {
            model.respond("raise", Reason.NONE);
            model.markets.forEach(market -> market.hasSafeguards = true);
            model.markets.forEach(market -> market.hasCrashRules = version >= 9);
        });
    }

    /** Takes one step towards continuous trading. */
    void reopen(final Market market) {
        enter(market, switch (market.state) {
            case HALTED, CLOSED -> InstrumentState.OPENING_AUCTION;
            case CLOSING_AUCTION -> InstrumentState.CLOSED;
            default -> InstrumentState.CONTINUOUS;
        });
    }

    void settleFinally(final Market market, final long price) {
        enter(market, InstrumentState.HALTED);
        send(PerpetualCommands.settleFinally(market.id, price), () -> changes.settleFinally(market, price),
            "settle", market.id, price);
    }

    void remove(final Market market) {
        send(new RemoveInstrument().instrument(market.id), () -> model.respond("removal", Reason.NONE), market);
    }

    private void enter(final Market market, final InstrumentState state) {
        send(new ChangeInstrumentState().instrument(market.id).state(state),
            () -> model.isRejected(Set.of(Reason.ILLEGAL_TRANSITION)), market, state);
    }

    private void outage(final Market market) {
        send(new SteerReopening().instruments(market.id, market.id).steering(Steering.OUTAGE),
            () -> changes.outage(market), market);
        final InstrumentState first = dice.of(List.of(InstrumentState.OPENING_AUCTION, InstrumentState.CANCEL_ONLY));
        send(new Reopen().instruments(market.id, market.id).step(first, SECOND_NS / 2)
            .step(InstrumentState.CONTINUOUS, 0), () -> { }, market, first);
    }

    private void setFees(final Market market) {
        final int taker = (int) dice.of(0, 500, 500, 20_000, -100);
        final int maker = (int) Math.max(-taker, dice.of(0, 200, -250, -10_000));
        send(new SetFees().instrument(market.id).rates(maker, taker), () -> {
            market.makerRate = maker;
            market.takerRate = taker;
        }, market.id, maker, taker);
    }

    private void correct(final Market market, final long price) {
        final Trades trades = driver.follower.trades;
        int place = trades.all.size() - 1 - dice.below(30);
        while (place >= 0 && trades.all.get(place).buyer().position().market != market) {
            place--;
        }
        if (place >= 0) {
            final int chosen = place;
            final long id = trades.all.get(place).id();
            final BustTrade bust = new BustTrade().instrument(market.id);
            send(price == 0 ? bust.bust(id) : bust.correct(id, price), () -> trades.correct(chosen, price),
                trades.all.get(place), price);
        }
    }

    private static ChangeInstrumentRules rules(final Market market, final Bands bands) {
        return new ChangeInstrumentRules().instrument(market.id).assets(0, market.asset.id)
            .bands(bands.entry(), bands.execution()).circuitBreaker(bands.breaker(), 1, SECOND_NS).callNs(SECOND_NS);
    }

    private PerpetualSettings settings(final Market market) {
        final long scale = driver.scale;
        final long lots = scale / market.value(market.contract.firstPrice(), 1);
        final long none = PerpetualSettings.NO_LIMIT;
        final PerpetualSettings.Builder builder = PerpetualSettings.builder();
        final int tiers = (int) dice.of(1, 2, 3, 3, 16);
        long rate = dice.of(1, 5_000, 20_000, 45_000, 45_000);
        for (int tier = 0; tier < tiers; tier++) {
            builder.tier(tier * 12 * scale / tiers, (int) rate, (int) Math.min(50, (MILLION - 1) / rate));
            rate += dice.between(0, 100_000 / tiers);
        }
        return builder.maxPosition(market.quantity(Math.min(market.contract.capacity(), lots * dice.of(4, 20, 1_000))))
            .maxOpenInterest(dice.oneIn(5) ? market.quantity(lots * model.accounts) + 1 : none)
            .quorum((int) dice.of(1, 2, 3)).maxAgeMs(dice.of(3_000, 10_000, 10_000))
            .markMode(dice.of(List.of(MarkMode.values()))).premiumMode(dice.of(List.of(PremiumMode.values())))
            .basisTimeMs(dice.of(1, 3_000, 150_000)).maxBasis(dice.of(0, 5_000, 20_000, 100_000, MILLION))
            .impactValue(dice.of(1, scale / 3, scale)).intervalMs(dice.of(1_000, 7_000, 7_000, 60_000, 3_600_000))
            .ratePeriodMs(dice.of(60_000, 600_000, 28_800_000)).interest(dice.of(0, 100, 100, -3_000))
            .damper(dice.of(0, 500, 500, MILLION)).cap(dice.of(0, 750, 7_500, 320_000))
            .slippage(dice.of(0, 10_000, 50_000, 50_000, MILLION)).penalty(dice.of(0, 15_000, 15_000, MILLION))
            .sliceAbove(dice.of(0, scale)).slice(dice.of(0, 0, 200_000, MILLION))
            .fundLimit(dice.of(none, PerpetualSettings.DERIVED_FUND_LIMIT, 0, scale / 10, scale))
            .graceMs(dice.of(0, 1_000, 5_000)).build();
    }

    private void send(final Command<?> command, final Runnable decision, final Object... terms) {
        driver.send(OPERATOR, command, decision, terms);
    }
}
