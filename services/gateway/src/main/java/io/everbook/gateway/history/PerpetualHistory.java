package io.everbook.gateway.history;

import io.everbook.gateway.state.Origin;
import io.everbook.gateway.state.Symbol;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** The queries about perpetuals of a {@link HistoryReader}. Pages are selected by time, and instrument 0 means all. */
public interface PerpetualHistory {
    /** An account and its holder. The id of a closed account can be given to another participant. */
    record Holder(int participant, int account) {
    }

    /** Why a wallet has changed. */
    enum IncomeKind { PROFIT, FEE, FUNDING, INSURANCE }

    /** An amount of the quote asset, which is negative if it was paid. The id is unique within its kind. */
    record Income(long id, long timeNs, int instrument, IncomeKind kind, BigDecimal amount, long tradeId) {
    }

    /** The rate of the interval that ends at the time, as a fraction for one rate period. */
    record FundingRate(
        int instrument, long timeNs, BigDecimal rate, BigDecimal markPrice, long intervalMs, long ratePeriodMs) {
    }

    /** Returns an account's amounts other than zero. A null kind selects all. */
    List<Income> income(Holder holder, int instrument, IncomeKind kind, Page page);

    List<FundingRate> fundingRates(int instrument, Page page);

    /** Returns the orders that were requested for an account in the given instruments. A null origin selects all. */
    List<HistoryReader.OrderRow> forcedOrders(Holder holder, Map<Integer, Symbol> symbols, Origin origin, Page page);
}
