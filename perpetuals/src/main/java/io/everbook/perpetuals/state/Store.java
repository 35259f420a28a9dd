package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;

/** The state that all rules share. */
public record Store(
    ExtensionHost host, Markets markets, Holdings holdings, Wallets wallets, Assets assets, HeldGains gains,
    IndexRanges ranges, HeldMarks heldMarks, EventPublisher events) {

    /** The logic version from which the rules protect the insurance fund against customers. */
    private static final int SAFEGUARDS = 8;
    /** The logic version from which stops and the book come before liquidations and deleveraging. */
    static final int CRASH_RULES = 9;

    /** Opens the tables. */
    public static Store open(final ExtensionHost host) {
        final Markets markets = new Markets(host);
        final Holdings holdings = new Holdings(host, markets);
        final Wallets wallets = new Wallets(host, holdings);
        final EventPublisher events = new EventPublisher(host, holdings, wallets);
        final Assets assets = new Assets(host);
        return new Store(host, markets, holdings, wallets, assets, new HeldGains(host, assets), new IndexRanges(host),
            new HeldMarks(host), events);
    }

    /** Returns whether the second version of the rules is in force. */
    public static boolean hasSafeguards(final ExtensionHost host) {
        return host.logicVersion() >= SAFEGUARDS;
    }

    /** Sets whether an instrument may have deficits that no sweep has found yet (ADL-5). */
    public void awaitSweep(final Market market, final boolean awaits) {
        assets.awaitSweep(market, awaits);
        gains.review(market.asset());
    }

    /** Returns the engine time in whole milliseconds. */
    public long nowMs() {
        return Timer.nowMs(host);
    }
}
