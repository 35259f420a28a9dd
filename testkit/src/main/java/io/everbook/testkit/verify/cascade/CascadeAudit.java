package io.everbook.testkit.verify.cascade;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualEvents;
import io.everbook.perpetuals.PerpetualListener;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.TimeAdvancedDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/** Replays a site's journal, counts what happened in the cascade, and checks the accounts. */
final class CascadeAudit implements EventListener, PerpetualListener, AutoCloseable {
    private static final int RECORDS_PER_POLL = 100;
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);

    /** A timer may check the age of each price. One that never rests would add hundreds of records. */
    private static final int MOST_QUIET_TIMERS = 30;

    private final RecordView record = new RecordView();
    private final EventBuffer replayed = new EventBuffer();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final BitSet liquidated = new BitSet();
    private final CascadeMarket market;
    private final MatchingEngine engine;
    private final JournalReader reader;
    private final long killedAt;

    private AccountTotals atFailover;
    private long fallSequence;
    private long fallNs;
    private long failoverSequence;
    private long lastTradeSequence;
    private long lastTradeNs;
    private long lastSweepNs;
    private long tradesBeforeKill;
    private long tradesAfterFailover;
    private long bookTrades;
    private long deleveragingTrades;
    private long fundPayments;
    private long mark;
    private long markChanges;
    private long timersAfterFailover;
    private long quietTimers;
    private long recordsDifferent;
    private int largestRecord;

    CascadeAudit(final CascadeMarket market, final Path journal, final EngineConfig config, final long killedAt) {
        this.market = market;
        this.killedAt = killedAt;
        engine = MatchingEngine.forLog(config);
        reader = JournalReader.open(journal);
    }

    /** Reads some records, and returns whether no sweep has been pending for a second after the given sequence. */
    boolean pollUntilQuiet(final long after) {
        for (int i = 0; i < RECORDS_PER_POLL && reader.next(record); i++) {
            replay();
            if (sequence() > after && record.timeNs() - lastSweepNs >= QUIET_NS) {
                return true;
            }
        }
        return false;
    }

    long sequence() {
        return engine.sequence();
    }

    long failoverSequence() {
        return failoverSequence;
    }

    boolean isInCascade(final long sequence) {
        return sequence > fallSequence && sequence <= lastTradeSequence;
    }

    void report(final Findings findings) {
        findings.put("fallSequence", fallSequence);
        findings.put("killSequence", killedAt);
        findings.put("failoverSequence", failoverSequence);
        findings.put("lastLiquidationSequence", lastTradeSequence);
        findings.put("cascadeMs", TimeUnit.NANOSECONDS.toMillis(lastTradeNs - fallNs));
        findings.expect("killedDuringSweep", tradesBeforeKill > 0 && tradesAfterFailover > 0, true);
        findings.put("tradesBeforeKill", tradesBeforeKill);
        findings.put("tradesAfterFailover", tradesAfterFailover);
        findings.expect("liquidated", (long) liquidated.cardinality(), market.lotsToLiquidate() / CascadeMarket.LOTS);
        findings.expect("liquidatedWhileSafe",
            liquidated.stream().filter(account -> !market.mustBeLiquidated(account)).count(), 0L);
        findings.expectSome("bookTrades", bookTrades);
        findings.expectSome("fundPayments", fundPayments);
        findings.expectSome("deleveragingTrades", deleveragingTrades);
        findings.expectSome("markChanges", markChanges);
        findings.expectSome("timerRecordsAfterFailover", timersAfterFailover);
        findings.put("timerRecordsWhenQuiet", quietTimers);
        findings.expect("timersRest",
            quietTimers <= MOST_QUIET_TIMERS * ((engine.timeNs() - lastSweepNs) / QUIET_NS), true);
        findings.put("largestRecordBytes", largestRecord);
        findings.expect("recordsDifferentInReplay", recordsDifferent, 0L);
        final AccountTotals atEnd = AccountTotals.of(engine, market);
        final boolean isConserved = atFailover != null && atFailover.isConserved() && atEnd.isConserved();
        findings.put("moneyConserved", isConserved);
        if (!isConserved) {
            findings.fail("F1 or F2 is violated: " + atFailover + " at the failover, and " + atEnd + " at the end");
        }
        findings.expect("unsafeLeft", atEnd.unsafeUnits(), 0L);
    }

    @Override
    public void onExtensionEvent(final ExtensionEventDecoder event) {
        PerpetualEvents.dispatch(event, this);
    }

    @Override
    public void onMarketUpdated(final PerpetualEvent.MarketUpdated event) {
        markChanges += fallSequence > 0 && event.mark() != mark ? 1 : 0;
        if (fallSequence == 0 && event.mark() < mark) {
            fallSequence = record.sequence();
            fallNs = record.timeNs();
        }
        mark = event.mark();
    }

    @Override
    public void onLiquidationStarted(final PerpetualEvent.LiquidationStarted event) {
        liquidated.set(event.account());
    }

    @Override
    public void onInsuranceSettled(final PerpetualEvent.InsuranceSettled event) {
        fundPayments += event.toFund() < 0 ? 1 : 0;
    }

    @Override
    public void onLiquidationTraded(final PerpetualEvent.LiquidationTraded event) {
        bookTrades += event.deleveraging() ? 0 : 1;
        deleveragingTrades += event.deleveraging() ? 1 : 0;
        tradesBeforeKill += record.sequence() <= killedAt ? 1 : 0;
        tradesAfterFailover += failoverSequence > 0 ? 1 : 0;
        lastTradeSequence = record.sequence();
        lastTradeNs = record.timeNs();
    }

    @Override
    public void close() {
        reader.close();
    }

    private void replay() {
        final long epoch = engine.epoch();
        engine.apply(record.sequence(), record.timeNs(), record.connection(), record.buffer(), record.commandOffset(),
            record.commandLength(), replayed);
        if (!new UnsafeBuffer(record.buffer(), record.eventsOffset(), record.eventsLength())
            .equals(new UnsafeBuffer(replayed.buffer(), replayed.eventsOffset(), replayed.eventsLength()))) {
            recordsDifferent++;
        }
        if (failoverSequence == 0 && sequence() > killedAt && engine.epoch() != epoch) {
            failoverSequence = sequence();
            atFailover = AccountTotals.of(engine, market);
        }
        dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), this);
        largestRecord = Math.max(largestRecord, record.length());
        if (failoverSequence > 0) {
            countTimers(engine.templateTaken() == TimeAdvancedDecoder.TEMPLATE_ID ? 1 : 0);
        }
    }

    private void countTimers(final int timers) {
        if (Perpetuals.view(engine.extensions().find(Perpetuals.ID)).isSweepPending()) {
            timersAfterFailover += timers;
            lastSweepNs = record.timeNs();
            quietTimers = 0;
        } else {
            quietTimers += timers;
        }
    }
}
