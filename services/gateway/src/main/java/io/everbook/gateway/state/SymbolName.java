package io.everbook.gateway.state;

import io.everbook.api.EverbookException;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The configured symbol of an instrument.
 *
 * @param base the base asset's name.
 * @param quote the quote asset's name.
 * @param price the decimals of prices, or null to derive them from the instrument's scale.
 * @param quantity the decimals of quantities, or null to derive them from the instrument's scale.
 */
public record SymbolName(String base, String quote, Decimals price, Decimals quantity) {
    private static final Pattern FORM =
        Pattern.compile("([A-Z0-9._-]{1,16})/([A-Z0-9._-]{1,16})(?:\\s*,\\s*(1?\\d)\\s*,\\s*(1?\\d))?");

    /** Reads {@code BTC/USDT}, or with the decimals of prices and quantities {@code BTC/USDT,2,8}. */
    public static SymbolName parse(final String key, final String text) {
        final Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new EverbookException(key + "=" + text + " is not a valid symbol: expected BASE/QUOTE in capitals,"
                + " such as BTC/USDT, optionally followed by the decimals of prices and of quantities, such as"
                + " BTC/USDT,2,8");
        }
        return new SymbolName(form.group(1), form.group(2), decimals(form.group(3)), decimals(form.group(4)));
    }

    private static Decimals decimals(final String places) {
        return places == null ? null : new Decimals(Integer.parseInt(places));
    }
}
