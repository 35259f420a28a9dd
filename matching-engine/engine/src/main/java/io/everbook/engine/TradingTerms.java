package io.everbook.engine;

import io.everbook.api.internal.Internal;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.policy.OrderRates;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;

/**
 * The terms on which a session's next order would be entered.
 *
 * @param isEnabled whether the session's account may trade.
 * @param makerRate the maker's fee in millionths (FEE-1).
 * @param takerRate the taker's fee in millionths.
 * @param buyerPaysInBase whether a buy order pays its fee in the base asset (FEE-2).
 * @param selfTradePrevention the mode of orders that name none.
 * @hidden
 */
@Internal
public record TradingTerms(
    boolean isEnabled, int makerRate, int takerRate, boolean buyerPaysInBase,
    SelfTradePrevention selfTradePrevention) {
    static TradingTerms of(final EngineState state, final int session, final int instrument) {
        final Session found = state.sessions().find(session);
        final Instrument listed = instrument == 0 ? null : state.instruments().find(instrument);
        final int account = state.accounts().idOf(found.account());
        final long rates = state.ledger().rates().of(account, instrument);
        return new TradingTerms(account == 0 || state.accounts().isEnabled(found.account()), FeeRates.maker(rates),
            FeeRates.taker(rates), listed != null && OrderRates.isInBase(
                OrderRates.of(state.ledger(), account, listed, Side.BUY.value())),
            SelfTradePrevention.get((short) found.selfTradePrevention()));
    }
}
