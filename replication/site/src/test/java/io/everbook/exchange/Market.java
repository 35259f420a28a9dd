package io.everbook.exchange;

import io.everbook.api.AdjustBalance;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.protocol.Side;
import io.everbook.site.Participants;
import io.everbook.venue.VenueFile;

import java.nio.file.Path;

/** The market of the tests, in which each trader has an account and a session with the same id. */
final class Market {
    static final int PAIR = 5;
    static final int BTC = 1;
    static final int USD = 2;
    static final int ALICE = 70;
    static final int BOB = 71;

    private Market() {
    }

    static void define(final Exchange exchange) {
        exchange.whenActive().join();
        exchange.venue().apply(VenueFile.parse("""
            assets: {BTC: {id: 1, decimals: 3}, USD: {id: 2, decimals: 5}}
            instruments: {BTC/USD: {id: 5, tick: 0.05, lot: 0.001, fees: {maker: 1%, taker: 2%}}}
            firms: {7: {accounts: [70, 71], sessions: [70, 71]}}
            """));
        for (final int account : new int[] {ALICE, BOB}) {
            exchange.submit(1, new AdjustBalance().account(account).asset(BTC).deposit(1_000_000));
            exchange.submit(1, new AdjustBalance().account(account).asset(USD).deposit(1_000_000_000)).join();
        }
    }

    static NewOrder order(final Side side, final long quantity, final long price) {
        return new NewOrder().instrument(PAIR).side(side).quantity(quantity).limit(price);
    }

    static NewSpecialOrder special(final Side side, final long quantity, final long price) {
        return new NewSpecialOrder().instrument(PAIR).side(side).quantity(quantity).limit(price);
    }

    static Exchange.Builder alone(final Path directory) {
        return Exchange.builder().set("site.dir", directory).set("engine.risk", "SPOT");
    }

    /** The members are named site0, site1 and so on. */
    static Exchange.Builder site(final Path directory, final int id, final String members) {
        return alone(directory).set("site.name", "site" + id).set("site.member", id).set("site.warmUp", 0)
            .set("site.aeronDir", directory + "-driver").set("cluster.members", members)
            .set("cluster.secret", "shared").set("auth.1", Participants.digest("operator"));
    }
}
