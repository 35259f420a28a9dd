package io.everbook.engine.book;

import io.everbook.api.extension.Setting.Kind;
import io.everbook.engine.book.SettingTable.Row;
import io.everbook.engine.book.SettingTable.Type;
import io.everbook.protocol.CallPrices;
import io.everbook.protocol.CallTies;
import io.everbook.protocol.InstrumentTermsDecoder;
import io.everbook.protocol.InstrumentTermsEncoder;

import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * An instrument's optional terms: its scale, tick table and auction price rules.
 *
 * @param base converts a quantity to units of the base asset (SCL-1).
 * @param quote converts price times quantity to units of the quote asset.
 * @param ticks the price-dependent tick sizes (TCK-1).
 * @param callPrices the candidate prices of an auction (AUC-4).
 * @param callTies the tied prices among which the reference price decides.
 */
public record InstrumentTerms(Ratio base, Ratio quote, TickTable ticks, CallPrices callPrices, CallTies callTies) {
    /** The settings other than the scale and the tick table. Add a new one to the rules, which can grow. */
    public static final SettingTable<InstrumentTerms> SETTINGS = new SettingTable<>(List.of(
        Row.of("auction-prices", new Type(Kind.CHOICE, 1, 0, CallPrices.TICKS.value(), CallPrices.values()),
            InstrumentTermsDecoder.callPricesEncodingOffset(),
            terms -> terms.callPrices.value(), "The candidate prices of an auction (AUC-4)."),
        Row.of("auction-ties", new Type(Kind.CHOICE, 1, 0, CallTies.TURN.value(), CallTies.values()),
            InstrumentTermsDecoder.callTiesEncodingOffset(),
            terms -> terms.callTies.value(), "The tied prices among which the reference price decides (AUC-4).")));
    /** The default terms. */
    public static final InstrumentTerms NONE = read(() -> 0);

    /**
     * {@return the terms in a command, not validated}
     *
     * @param from the decoder, whose enum values must be known.
     */
    public static InstrumentTerms decode(final InstrumentTermsDecoder from) {
        return new InstrumentTerms(
            new Ratio(from.baseDecimals(), from.baseMultiplier(), from.baseDivisor()),
            new Ratio(from.quoteDecimals(), from.quoteMultiplier(), from.quoteDivisor()),
            new TickTable(from::tickFrom, from::tickSize), from.callPrices(), from.callTies());
    }

    /**
     * Encodes the terms into a message, writing every byte.
     *
     * @param to an encoder that wraps the message.
     */
    public void encode(final InstrumentTermsEncoder to) {
        to.baseDecimals((short) base.decimals()).baseMultiplier(base.multiplier()).baseDivisor(base.divisor())
            .quoteDecimals((short) quote.decimals()).quoteMultiplier(quote.multiplier()).quoteDivisor(quote.divisor())
            .callPrices(callPrices).callTies(callTies).reserved(0);
        for (int row = 0; row < TickTable.ROWS; row++) {
            to.tickFrom(row, ticks.from(row)).tickSize(row, ticks.size(row));
        }
    }

    /** {@return whether every value is in range, and the scale covers both assets or neither} */
    public boolean isValid() {
        return (!hasScale() || base.isValid() && quote.isValid()) && ticks.isValid();
    }

    /** {@return whether the terms define the units of the assets} */
    public boolean hasScale() {
        return !hasScaleOf(NONE);
    }

    /**
     * {@return whether other terms have exactly the same scale}
     *
     * @param other to compare with.
     */
    public boolean hasScaleOf(final InstrumentTerms other) {
        return base.equals(other.base) && quote.equals(other.quote);
    }

    /** {@return whether all ticks are multiples of the filters' tick, and a lot is whole units of its asset} */
    public boolean fit(final Instrument.Filters filters) {
        return ticks.isOn(filters.tickSize()) && base.fraction(1, filters.lotSize()) == 0;
    }

    /** Writes them for hash and snapshot. */
    public void write(final LongConsumer out) {
        write(base, out);
        write(quote, out);
        for (int word = 0; word < 2 * TickTable.ROWS; word++) {
            out.accept(word < TickTable.ROWS ? ticks.from(word) : ticks.size(word - TickTable.ROWS));
        }
        SETTINGS.write(this, out);
    }

    private static void write(final Ratio ratio, final LongConsumer out) {
        out.accept(ratio.decimals());
        out.accept(ratio.multiplier());
        out.accept(ratio.divisor());
    }

    /** {@return what was written} */
    public static InstrumentTerms read(final LongSupplier in) {
        return of(ratio(in), ratio(in), new TickTable(row -> in.getAsLong(), row -> in.getAsLong()), in);
    }

    /**
     * {@return the terms with the given parts}
     *
     * @param base the scale of the base asset.
     * @param quote the scale of the quote asset.
     */
    public static InstrumentTerms of(
        final Ratio base, final Ratio quote, final TickTable ticks, final LongSupplier in) {
        return new InstrumentTerms(
            base, quote, ticks, CallPrices.get((short) in.getAsLong()), CallTies.get((short) in.getAsLong()));
    }

    private static Ratio ratio(final LongSupplier in) {
        return new Ratio((int) in.getAsLong(), in.getAsLong(), in.getAsLong());
    }
}
