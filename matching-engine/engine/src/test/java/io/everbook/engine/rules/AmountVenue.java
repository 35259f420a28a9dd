package io.everbook.engine.rules;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;

/**
 * A venue at logic version 7 whose instrument trades asset 1 for asset 2.
 */
abstract class AmountVenue extends Venue {
    static final int COIN = 1;
    static final int CASH = 2;
    static final long BOUND = 1L << 62;
    static final String DONE = "CommandAccepted";

    void openWith(final Limits limits) {
        openVenue(limits);
        exchange.upgradeTo(7);
        operator(assets());
    }

    static ChangeInstrumentRules assets() {
        return new ChangeInstrumentRules().assets(COIN, CASH);
    }

    String adjust(final int account, final int asset, final long amount) {
        return shortly(send(Exchange.OPERATOR, Policies.deposit(account, asset, amount)));
    }

    String correct(final long tradeId, final long price) {
        return shortly(send(Exchange.OPERATOR, Policies.bust(tradeId, price)));
    }

    String bust(final long tradeId) {
        return correct(tradeId, CommandBytes.NULL);
    }

    /** ME buys from OTHER. */
    String buy(final long quantity, final long price) {
        other("s", ask(quantity).limit(price));
        return mine("b", bid(quantity).limit(price));
    }
}
