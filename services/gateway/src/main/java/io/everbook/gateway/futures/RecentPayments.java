package io.everbook.gateway.futures;

import io.everbook.gateway.history.HistoryException;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory.FundingRate;
import io.everbook.gateway.history.PerpetualHistory.Holder;
import io.everbook.gateway.history.PerpetualHistory.Income;
import io.everbook.gateway.history.PerpetualHistory.IncomeKind;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExchangeViewListener;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.gateway.state.StatePart;
import io.everbook.gateway.state.Symbol;
import io.everbook.perpetuals.PerpetualEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Keeps the exchange's last funding rates and its last payments of each kind, for a gateway without a database. It is
 * used by the gateway's thread. A query returns a supplier for a query thread, which throws a {@link HistoryException}
 * if its page would be incomplete.
 */
final class RecentPayments implements ExchangeViewListener {
    static final int ROWS_MAX = 50_000;

    private final Map<IncomeKind, Rows<Payment>> payments = new EnumMap<>(IncomeKind.class);
    private final Rows<FundingRate> rates = new Rows<>(FundingRate::timeNs);
    private final ExchangeView exchange;
    private final int capacity;

    /** An income with its recipient. */
    record Payment(Holder holder, Income income) {
    }

    /** What a checkpoint holds. The times are those of the newest rows that are no longer kept. */
    record State(List<Payment> payments, Map<IncomeKind, Long> evictedNs, List<FundingRate> rates, long evictedRateNs) {
    }

    RecentPayments(final ExchangeView exchange, final int capacity) {
        this.exchange = exchange;
        this.capacity = capacity;
        for (final IncomeKind kind : IncomeKind.values()) {
            payments.put(kind, new Rows<>(payment -> payment.income().timeNs()));
        }
        // A checkpoint without this part was written before there were perpetuals.
        exchange.checkpointed(new StatePart<>(
            "futures.payments", State.class, StatePart.atOnce(this::save), this::restore, state -> { }, true));
    }

    State save() {
        final Map<IncomeKind, Long> evictedNs = new EnumMap<>(IncomeKind.class);
        final List<Payment> all = new ArrayList<>();
        payments.forEach((kind, rows) -> {
            evictedNs.put(kind, rows.evictedNs);
            all.addAll(rows.kept);
        });
        return new State(all, evictedNs, List.copyOf(rates.kept), rates.evictedNs);
    }

    void restore(final State state) {
        state.evictedNs().forEach((kind, timeNs) -> payments.get(kind).evictedNs = timeNs);
        state.payments().forEach(payment -> payments.get(payment.income().kind()).add(payment));
        rates.evictedNs = state.evictedRateNs();
        state.rates().forEach(rates::add);
    }

    @Override
    public void onDecision(final Decision decision) {
        for (final ExtensionReport report : decision.events()) {
            if (report.event() instanceof PerpetualEvent.PositionChanged fill) {
                add(decision, report, IncomeKind.PROFIT, fill.realised(), fill.tradeId());
                add(decision, report, IncomeKind.FEE, -fill.fee(), fill.tradeId());
            } else if (report.event() instanceof PerpetualEvent.FundingSettled funding) {
                add(decision, report, IncomeKind.FUNDING, funding.amount(), 0);
            } else if (report.event() instanceof PerpetualEvent.InsuranceSettled insurance) {
                add(decision, report, IncomeKind.INSURANCE, -insurance.toFund(), insurance.tradeId());
            } else if (report.event() instanceof PerpetualEvent.FundingRateFixed fixed) {
                rates.add(new FundingRate(fixed.instrument(), TimeUnit.MILLISECONDS.toNanos(fixed.timeMs()),
                    FuturesJson.fraction(fixed.rate()),
                    exchange.symbols().of(fixed.instrument()).price().of(fixed.mark()), fixed.intervalMs(),
                    fixed.ratePeriodMs()));
            }
        }
    }

    private void add(
        final Decision decision, final ExtensionReport report, final IncomeKind kind, final long amount,
        final long tradeId) {
        if (amount != 0) {
            final Symbol symbol = exchange.symbols().of(report.event().instrument());
            payments.get(kind).add(new Payment(new Holder(report.participant(), report.account()), new Income(
                report.id(), decision.timeNs(), symbol.id(), kind, symbol.quoteUnits().of(amount), tradeId)));
        }
    }

    /** Instrument 0 and a null kind select all. */
    Supplier<List<Income>> income(final Holder holder, final int instrument, final IncomeKind kind, final Page page) {
        final Collection<Rows<Payment>> sources = kind == null ? payments.values() : List.of(payments.get(kind));
        final List<List<Payment>> copies = sources.stream().map(Rows::copy).toList();
        final long missingNs = sources.stream().mapToLong(Rows::missingNs).max().orElseThrow();
        return () -> select(page, missingNs, Income::timeNs, copies.stream().flatMap(List::stream)
            .filter(payment -> payment.holder().equals(holder)).map(Payment::income)
            .filter(income -> instrument == 0 || income.instrument() == instrument)
            .sorted(Comparator.comparingLong(Income::id)));
    }

    Supplier<List<FundingRate>> fundingRates(final int instrument, final Page page) {
        final List<FundingRate> copy = rates.copy();
        final long missingNs = rates.missingNs();
        return () -> select(page, missingNs, FundingRate::timeNs,
            copy.stream().filter(rate -> instrument == 0 || rate.instrument() == instrument)
                .sorted(Comparator.comparingLong(FundingRate::timeNs)));
    }

    private static <T> List<T> select(
        final Page page, final long missingNs, final ToLongFunction<T> timeNs, final Stream<T> all) {
        final List<T> within = all
            .filter(row -> timeNs.applyAsLong(row) >= page.startNs() && timeNs.applyAsLong(row) <= page.endNs())
            .toList();
        final List<T> rows = page.slice(within);
        if (missingNs != 0 && page.reachNs(rows, timeNs) <= missingNs) {
            throw HistoryException.incomplete(missingNs);
        }
        return rows;
    }

    private final class Rows<T> {
        private final Deque<T> kept = new ArrayDeque<>();
        private final ToLongFunction<T> timeNs;
        private List<T> copy;
        private long evictedNs;

        private Rows(final ToLongFunction<T> timeNs) {
            this.timeNs = timeNs;
        }

        private void add(final T row) {
            copy = null;
            kept.addLast(row);
            if (kept.size() > capacity) {
                evictedNs = Math.max(evictedNs, timeNs.applyAsLong(kept.removeFirst()));
            }
        }

        /** Queries share one copy until the next row arrives. */
        private List<T> copy() {
            if (copy == null) {
                copy = new ArrayList<>(kept);
            }
            return copy;
        }

        private long missingNs() {
            return Math.max(evictedNs, exchange.unreadUntilNs());
        }
    }
}
