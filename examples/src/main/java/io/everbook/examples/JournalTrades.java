package io.everbook.examples;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.api.RegisteredReader;
import io.everbook.journal.RegisteredReaders;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;

import java.nio.file.Path;

/** Prints the trades that were added to a journal since this program last ran. */
public final class JournalTrades implements EventListener {
    /** The argument is the journal's directory. */
    public static void main(String[] args) {
        EventDispatcher events = new EventDispatcher();
        JournalTrades printer = new JournalTrades();
        try (RegisteredReader journal = RegisteredReaders.open(Path.of(args[0]), "trades", 0)) {
            for (JournalRecord record = journal.next(); record != null; record = journal.next()) {
                events.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), printer);
                journal.commit();
            }
        }
    }

    @Override
    public void onOrderExecuted(OrderExecutedDecoder e) {
        // Each trade has one event for the buyer and one for the seller.
        if (e.side() == Side.BUY) {
            System.out.println("trade " + e.tradeId() + ": " + e.quantity() + " at " + e.price());
        }
    }
}
