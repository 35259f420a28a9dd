package io.everbook.perpetuals;

import io.everbook.api.EverbookException;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.InstrumentSection;
import io.everbook.api.extension.Setting;
import io.everbook.api.extension.Setting.Kind;
import io.everbook.perpetuals.wire.CommandType;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;

import static io.everbook.perpetuals.wire.Setting.BASIS_TIME_MS;
import static io.everbook.perpetuals.wire.Setting.CAP;
import static io.everbook.perpetuals.wire.Setting.DAMPER;
import static io.everbook.perpetuals.wire.Setting.FUND_LIMIT;
import static io.everbook.perpetuals.wire.Setting.GRACE_MS;
import static io.everbook.perpetuals.wire.Setting.IMPACT_VALUE;
import static io.everbook.perpetuals.wire.Setting.INTEREST;
import static io.everbook.perpetuals.wire.Setting.INTERVAL_MS;
import static io.everbook.perpetuals.wire.Setting.LENGTH;
import static io.everbook.perpetuals.wire.Setting.MARK_MODE;
import static io.everbook.perpetuals.wire.Setting.MAX_AGE_MS;
import static io.everbook.perpetuals.wire.Setting.MAX_BASIS;
import static io.everbook.perpetuals.wire.Setting.MAX_OPEN_INTEREST;
import static io.everbook.perpetuals.wire.Setting.PENALTY;
import static io.everbook.perpetuals.wire.Setting.QUORUM;
import static io.everbook.perpetuals.wire.Setting.RATE_PERIOD_MS;
import static io.everbook.perpetuals.wire.Setting.SLICE;
import static io.everbook.perpetuals.wire.Setting.SLICE_ABOVE;
import static io.everbook.perpetuals.wire.Setting.SLIPPAGE;
import static io.everbook.perpetuals.wire.Setting.TIER_COUNT;
import static io.everbook.perpetuals.wire.Setting.floorIndex;
import static io.everbook.perpetuals.wire.Setting.terms;
import static io.everbook.perpetuals.wire.Setting.termsIndex;
import static java.util.Map.entry;

/** The section {@code perpetual} of a venue file. Its values are those of the command, with the tiers unpacked. */
final class PerpetualSection implements InstrumentSection {
    private static final int FIRST_TIER = TIER_COUNT.ordinal() + 1;
    private static final int TIER_LENGTH = 3;
    private static final int WHOLE = 1_000_000;
    /** Stands for a default that follows from the other settings. */
    private static final long DERIVED = -1;
    /** The indices of the settings with such a default, and the fixed default that release 0.2.0 gave each. */
    private static final Map<Integer, Long> RELEASED_DEFAULTS = Map.of(
        MAX_BASIS.ordinal(), SafeSettings.MAX_BASIS, CAP.ordinal(), SafeSettings.CAP,
        SLIPPAGE.ordinal(), SafeSettings.SLIPPAGE, PENALTY.ordinal(), SafeSettings.PENALTY,
        FUND_LIMIT.ordinal(), PerpetualSettings.NO_LIMIT);
    private static final PerpetualSettings DEFAULTS = PerpetualSettings.builder().tier(0, 1, 1).maxPosition(1).build();
    private static final List<Setting> SETTINGS = List.of(
        Setting.of("max-position", Kind.QUANTITY, 1, Long.MAX_VALUE),
        optional("max-open-interest", Kind.QUANTITY, MAX_OPEN_INTEREST),
        optional("quorum", Kind.NUMBER, QUORUM),
        optional("max-age", Kind.DURATION, MAX_AGE_MS),
        Setting.choice("mark-mode", DEFAULTS.markMode()),
        optional("basis-time", Kind.DURATION, BASIS_TIME_MS),
        optional("max-basis", Kind.RATE, MAX_BASIS).orElse(DERIVED),
        optional("impact-value", Kind.MONEY, IMPACT_VALUE),
        Setting.choice("premium-mode", DEFAULTS.premiumMode()),
        optional("interval", Kind.DURATION, INTERVAL_MS),
        optional("rate-period", Kind.DURATION, RATE_PERIOD_MS),
        optional("interest", Kind.RATE, INTEREST),
        optional("damper", Kind.RATE, DAMPER),
        optional("cap", Kind.RATE, CAP).orElse(DERIVED),
        optional("slippage", Kind.RATE, SLIPPAGE).orElse(DERIVED),
        optional("penalty", Kind.RATE, PENALTY).orElse(DERIVED),
        optional("slice-above", Kind.MONEY, SLICE_ABOVE),
        optional("slice", Kind.RATE, SLICE),
        optional("fund-limit", Kind.MONEY, FUND_LIMIT).orElse(DERIVED),
        optional("grace", Kind.DURATION, GRACE_MS),
        Setting.table("tiers", (int) TIER_COUNT.max(),
            Setting.of("floor", Kind.MONEY, 0, Long.MAX_VALUE),
            Setting.of("maintenance-rate", Kind.RATE, 1, WHOLE - 1),
            Setting.of("max-leverage", Kind.NUMBER, 1, WHOLE - 1)));

    private static Setting optional(
        final String name, final Kind kind, final io.everbook.perpetuals.wire.Setting range) {
        return Setting.of(name, kind, range.min(), range.max()).orElse(DEFAULTS.encode()[range.ordinal()]);
    }

    @Override
    public String name() {
        return "perpetual";
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public boolean clears() {
        return true;
    }

    @Override
    public long[] values(final Extension extension, final int instrument) {
        final PerpetualSettings settings = Perpetuals.view(extension).market(instrument).settings();
        final LongStream tiers = settings.tiers().stream()
            .flatMapToLong(tier -> LongStream.of(tier.floor(), tier.maintenanceRate(), tier.maxLeverage()));
        return markDefaults(LongStream.concat(Arrays.stream(settings.encode(), 0, FIRST_TIER), tiers).toArray());
    }

    /** An instrument keeps a released default that the file leaves out, so that applying the file changes nothing. */
    @Override
    public long[] resolve(final long[] values, final long[] current) {
        final long[] resolved = values.clone();
        if (current == null) {
            final List<String> unsafe = decode(values).unsafeCombinations();
            if (!unsafe.isEmpty()) {
                throw new EverbookException(String.join(". ", unsafe));
            }
        } else {
            RELEASED_DEFAULTS.forEach((index, released) -> {
                if (values[index] == DERIVED && current[index] == released) {
                    resolved[index] = released;
                }
            });
        }
        return markDefaults(resolved);
    }

    /** Replaces each value that equals its derived default, so that equal settings have equal values. */
    private static long[] markDefaults(final long[] values) {
        final long[] marked = values.clone();
        RELEASED_DEFAULTS.keySet().forEach(index -> marked[index] = DERIVED);
        final long[] defaults = decode(marked).encode();
        RELEASED_DEFAULTS.keySet().stream().filter(index -> values[index] != defaults[index])
            .forEach(index -> marked[index] = values[index]);
        return marked;
    }

    @Override
    public int commandType(final boolean isNew) {
        return (isNew ? CommandType.DEFINE_PERPETUAL : CommandType.CHANGE_PERPETUAL).code();
    }

    @Override
    public long[] encode(final long[] values) {
        return decode(values).encode();
    }

    @Override
    public void check(final long[] values, final long lotSize, final long lotValue, final long maxPrice) {
        if (maxPrice == Long.MAX_VALUE) {
            throw new EverbookException("the instrument needs the setting 'max-price', which bounds position values");
        }
        decode(values).requireFits(lotSize, lotValue, maxPrice);
    }

    private static PerpetualSettings decode(final long[] values) {
        final long[] packed = Arrays.copyOf(values, LENGTH);
        for (int tier = 0; tier < values[TIER_COUNT.ordinal()]; tier++) {
            final int at = FIRST_TIER + tier * TIER_LENGTH;
            checkTier(values, tier, at);
            packed[floorIndex(tier)] = values[at];
            packed[termsIndex(tier)] = terms((int) values[at + 1], (int) values[at + 2]);
        }
        final long rate = values[FIRST_TIER + 1];
        derive(packed, MAX_BASIS, SafeSettings.maxBasis(rate, MarkMode.values()[(int) values[MARK_MODE.ordinal()]]));
        derive(packed, CAP, SafeSettings.cap(rate, values[INTERVAL_MS.ordinal()], values[RATE_PERIOD_MS.ordinal()]));
        derive(packed, SLIPPAGE, SafeSettings.slippage(rate));
        derive(packed, PENALTY, SafeSettings.penalty(rate));
        derive(packed, FUND_LIMIT, PerpetualSettings.DERIVED_FUND_LIMIT);
        return PerpetualSettings.decode(index -> packed[index]);
    }

    private static void derive(final long[] values, final Enum<?> setting, final long value) {
        if (values[setting.ordinal()] == DERIVED) {
            values[setting.ordinal()] = value;
        }
    }

    /** The messages of {@link PerpetualSettings} quote integer units, which the file does not show. */
    private static void checkTier(final long[] values, final int tier, final int at) {
        final int previous = tier == 0 ? at : at - TIER_LENGTH;
        require(tier > 0 || values[at] == 0, tier, "floor must be 0");
        require(tier == 0 || values[at] > values[previous], tier, "floor must be above the previous tier's");
        require(values[at + 1] >= values[previous + 1], tier, "maintenance-rate must be at least the previous tier's");
        final long highest = Math.min(values[previous + 2], (WHOLE - 1) / values[at + 1]);
        require(values[at + 2] <= highest, tier, "max-leverage is " + values[at + 2] + ", expected at most " + highest
            + ": it cannot rise between tiers, and its product with maintenance-rate must be below 100%");
    }

    private static void require(final boolean condition, final int tier, final String problem) {
        if (!condition) {
            throw new EverbookException("tier " + (tier + 1) + ": " + problem);
        }
    }

    @Override
    public void status(
        final Extension extension, final int instrument, final int account, final ObjLongConsumer<String> out) {
        figures(Perpetuals.view(extension), instrument, account).forEach(out::accept);
    }

    private static Map<String, Long> figures(final PerpetualsView view, final int instrument, final int account) {
        if (account != 0) {
            final PositionStatus position = view.position(account, instrument);
            final UnitStatus unit = view.unit(account, instrument);
            return Map.of("size", position.size(), "entryPrice", position.entryPrice(),
                "liquidationPrice", position.liquidationPrice(), "unrealised", position.unrealised(),
                "leverage", (long) position.leverage(), "mode", (long) position.mode().ordinal(),
                "equity", unit.equity(), "maintenanceMargin", unit.maintenanceMargin());
        }
        final MarketStatus market = view.market(instrument);
        final FundStatus fund = view.fund(instrument);
        return Map.ofEntries(entry("index", market.index()), entry("mark", market.mark()),
            entry("runningRate", market.runningRate()), entry("openInterest", market.openInterest()),
            entry("positions", (long) market.positions()), entry("fund", market.fund()),
            entry("fundPaid", fund.paid()), entry("fundLimit", fund.limit()),
            entry("negativeEquity", market.negativeEquity()), entry("settlementPrice", market.settlementPrice()),
            entry("priced", flag(market.priced())), entry("paused", flag(market.paused())),
            entry("settled", flag(market.settled())), entry("suspended", flag(market.withdrawalsSuspended())));
    }

    private static long flag(final boolean isSet) {
        return isSet ? 1 : 0;
    }
}
