package io.everbook.gateway.state;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An instrument's name and decimal places, as presented to customers.
 *
 * @param name a name such as BTC/USDT, or the id if the instrument has no symbol.
 * @param base the base asset's name; empty if the instrument has no symbol.
 * @param quote the quote asset's name.
 * @param baseUnits the decimals of base asset balances.
 * @param quoteUnits the decimals of quote asset balances, fees and amounts.
 */
public record Symbol(
    int id, String name, String base, String quote, Decimals price, Decimals quantity, Decimals baseUnits,
    Decimals quoteUnits) {

    /** {@return symbols by their instrument ids} */
    public static Map<Integer, Symbol> byId(final List<Symbol> symbols) {
        return symbols.stream().collect(Collectors.toMap(Symbol::id, symbol -> symbol));
    }

    /** Whether customers can trade it. */
    public boolean isNamed() {
        return !base.isEmpty();
    }

    /** {@return its name without the slash} */
    public String pair() {
        return name.replace("/", "");
    }

    /** {@return the base of a perpetual, which needs no named base asset: BTC for BTCUSDT-PERP and for BTC-PERP} */
    public String underlying() {
        return !base.equals(name) ? base
            : name.split("[-_.]", -1)[0].replaceFirst("(?<=.)" + Pattern.quote(quote) + "$", "");
    }

    /** {@return this perpetual under the name of its pair, as Binance would call it} */
    public Symbol asPair() {
        final String underlying = underlying();
        return new Symbol(id, underlying + quote, underlying, quote, price, quantity, baseUnits, quoteUnits);
    }

    /** {@return price times quantity as a decimal amount} */
    public BigDecimal notional(final long priceUnits, final long quantityUnits) {
        return price.of(priceUnits).multiply(quantity.of(quantityUnits));
    }

    /** Keeps the decimals, in which the amounts of existing orders were computed. */
    Symbol withNamesOf(final Symbol other) {
        return equals(other) ? other
            : new Symbol(id, other.name, other.base, other.quote, price, quantity, baseUnits, quoteUnits);
    }
}
