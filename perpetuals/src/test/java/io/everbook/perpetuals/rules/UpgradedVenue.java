package io.everbook.perpetuals.rules;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.perpetuals.Perpetuals;

/** A venue that was listed at logic version 7, so that a test can show a fault there and its absence afterwards. */
abstract class UpgradedVenue extends Venue {
    static final long FUND = 100_000;

    UpgradedVenue() {
        super(new Perpetuals(), 7);
        exchange.fund(FUND);
    }

    /** Continues at a logic version, with a new report of the same index. */
    final void use(final int version) {
        while (version > exchange.engine().logicVersion()) {
            operator(new ChangeLogicVersion().logicVersion(exchange.engine().logicVersion() + 1));
        }
        mark(market().index());
    }

    final long fundLoss() {
        return FUND - balance(Perpetuals.FUND_ACCOUNT);
    }
}
