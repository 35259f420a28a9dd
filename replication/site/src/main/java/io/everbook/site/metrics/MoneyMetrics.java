package io.everbook.site.metrics;

import io.everbook.engine.MoneyView;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.WithdrawalState;
import io.everbook.site.MoneyStatus;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a site's status that describes the safe mark and withdrawals. The thread that applies records updates it
 * without allocating, and any thread may read it.
 */
public final class MoneyMetrics {
    private static final String PREFIX = "money";
    private static final Figure[] FIGURES = Figure.values();

    private final AtomicLongArray values = new AtomicLongArray(FIGURES.length);
    private final MoneyView money;
    private boolean isStale = true;

    private enum Figure {
        SEQUENCE("SafeSequence", MoneyView::safeSequence),
        LEVEL("SafetyLevel", money -> money.safetyLevel().value()),
        INTERVAL("MarkIntervalMs", money -> TimeUnit.NANOSECONDS.toMillis(money.markIntervalNs())),
        SINCE("OldestCommitMs", money -> TimeUnit.NANOSECONDS.toMillis(money.waitingSinceNs())),
        HELD("Held", money -> money.withdrawals(WithdrawalState.HELD)),
        COMMITTED("Committed", money -> money.withdrawals(WithdrawalState.COMMITTED)),
        RELEASED("Released", money -> money.withdrawals(WithdrawalState.RELEASED)),
        CLAIMED("Claimed", money -> money.withdrawals(WithdrawalState.CLAIMED)),
        CLOSED("ClosedChannels", MoneyView::closedChannels);

        private final String key;
        private final ToLongFunction<MoneyView> source;

        Figure(final String key, final ToLongFunction<MoneyView> source) {
            this.key = key;
            this.source = source;
        }

        long in(final Map<String, Long> figures) {
            return figures.getOrDefault(PREFIX + key, 0L);
        }
    }

    /** Registers the metrics of an engine, replacing those of an earlier one. */
    public MoneyMetrics(final MoneyView money, final StatusMetrics metrics) {
        this.money = money;
        publish();
        metrics.addAll(PREFIX, this::read);
    }

    /** Returns null if a status does not have the metrics. */
    public static MoneyStatus decode(final Map<String, Long> figures, final long clockNs) {
        final long level = Figure.LEVEL.in(figures);
        final long sinceMs = Figure.SINCE.in(figures);
        return level == 0 ? null : new MoneyStatus(Figure.SEQUENCE.in(figures),
            level == SafetyLevel.DISK.value() ? SafetyLevel.DISK : SafetyLevel.STANDBY, Figure.INTERVAL.in(figures),
            sinceMs == 0 ? 0 : Math.max(0, TimeUnit.NANOSECONDS.toMillis(clockNs) - sinceMs), Figure.HELD.in(figures),
            Figure.COMMITTED.in(figures), Figure.RELEASED.in(figures), Figure.CLAIMED.in(figures),
            Figure.CLOSED.in(figures));
    }

    /** Call it after each record. The record of an order or a cancel can only expire held withdrawals. */
    public void onRecord(final int template) {
        isStale |= template != NewOrderDecoder.TEMPLATE_ID && template != CancelOrderDecoder.TEMPLATE_ID;
    }

    /** Call it after each batch of records. */
    public void publish() {
        if (isStale || values.get(Figure.HELD.ordinal()) != money.withdrawals(WithdrawalState.HELD)) {
            isStale = false;
            for (final Figure figure : FIGURES) {
                values.lazySet(figure.ordinal(), figure.source.applyAsLong(money));
            }
        }
    }

    /** Zeros are omitted to keep the status short. */
    private Map<String, Long> read() {
        return Stream.of(FIGURES).filter(figure -> values.get(figure.ordinal()) != 0)
            .collect(Collectors.toMap(figure -> figure.key, figure -> values.get(figure.ordinal())));
    }
}
