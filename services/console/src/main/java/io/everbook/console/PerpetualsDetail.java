package io.everbook.console;

/** How much a {@link Console} shows of perpetual futures. */
public enum PerpetualsDetail {
    /** Nothing, which saves the memory and processor time of an engine. */
    OFF,
    /** Prices, funding, open interest, the insurance fund and liquidations, without accounts. */
    MARKETS,
    /** Also the positions of any account, to everyone who can reach the console. */
    POSITIONS
}
