package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;

/** The state that all rules share. */
public record Store(
    ExtensionHost host, Markets markets, Holdings holdings, Wallets wallets, Assets assets, EventPublisher events) {

    /** Opens the tables. */
    public static Store open(final ExtensionHost host) {
        final Markets markets = new Markets(host);
        final Holdings holdings = new Holdings(host, markets);
        final Wallets wallets = new Wallets(host, holdings);
        final EventPublisher events = new EventPublisher(host, holdings, wallets);
        return new Store(host, markets, holdings, wallets, new Assets(host), events);
    }

    /** Returns the engine time in whole milliseconds. */
    public long nowMs() {
        return Timer.nowMs(host);
    }
}
