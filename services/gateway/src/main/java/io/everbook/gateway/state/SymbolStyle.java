package io.everbook.gateway.state;

/**
 * How the JSON API lists symbols.
 *
 * @param listsPairNames whether the futures API lists perpetuals as Binance does.
 * @param hasAuctionStatuses whether a symbol has a status of its own while its orders are accepted but cannot trade.
 */
public record SymbolStyle(boolean listsPairNames, boolean hasAuctionStatuses) {
    static final SymbolStyle DEFAULT = new SymbolStyle(false, false);
}
