package io.everbook.gateway.state;

import java.math.BigDecimal;

/**
 * An instrument as customers know it.
 *
 * @param id         the engine's.
 * @param name       such as BTC/USDT; its id where the configuration names none.
 * @param base       what is traded; empty then.
 * @param quote      what is paid.
 * @param price      of its prices.
 * @param quantity   of its quantities.
 * @param baseUnits  of balances of what is traded.
 * @param quoteUnits of balances of what is paid, of fees and of amounts.
 */
public record Symbol(
    int id, String name, String base, String quote, Decimals price, Decimals quantity, Decimals baseUnits,
    Decimals quoteUnits) {

    /** Whether customers can trade it. */
    public boolean isNamed() {
        return !base.isEmpty();
    }

    /** {@return its name without the slash} */
    public String pair() {
        return isNamed() ? base + quote : name;
    }

    /** {@return price times quantity, as people count both} */
    public BigDecimal notional(final long priceUnits, final long quantityUnits) {
        return price.of(priceUnits).multiply(quantity.of(quantityUnits));
    }
}
