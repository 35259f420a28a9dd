package io.everbook.engine;

import io.everbook.api.Bytes32;
import io.everbook.api.extension.Purpose;
import io.everbook.engine.Posting.Book;
import io.everbook.engine.Posting.Kind;
import io.everbook.engine.Posting.Reference;
import io.everbook.engine.risk.BalanceObserver;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.BalanceChange;

import java.util.ArrayDeque;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Collects the postings of an engine until they are drained (STM-2). Changes that the engine rolls back never appear.
 * Recording does not affect the engine's state or events, but it allocates, so it is meant for an engine that follows
 * a journal. Use it on the engine's thread between commands.
 *
 * @see MoneyView#recordPostings()
 */
public final class Postings {
    private final ArrayDeque<Posting> pending = new ArrayDeque<>();
    private final EngineState state;

    Postings(final EngineState state) {
        this.state = state;
        state.ledger().balances().observe(new Recorder());
    }

    /**
     * Passes on and forgets the postings collected so far, in the order in which they were made.
     *
     * @param consumer receives each posting; if it throws, that posting and the later ones remain.
     */
    public void drain(final Consumer<? super Posting> consumer) {
        while (!pending.isEmpty()) {
            consumer.accept(pending.getFirst());
            pending.removeFirst();
        }
    }

    private final class Recorder implements BalanceObserver {
        private Kind kind = Kind.POLICY;
        private Reference reference = Reference.NONE;
        private long extensionTradeId;
        private int savedSize;

        @Override
        public void beginExtension(final Purpose purpose, final int instrument) {
            kind = purpose == Purpose.OTHER ? Kind.EXTENSION : Kind.valueOf(purpose.name());
            reference = new Reference(instrument, extensionTradeId, 0, null, Bytes32.ZERO);
        }

        @Override
        public void extensionTrade(final long tradeId) {
            extensionTradeId = tradeId;
        }

        @Override
        public void beginTrade(final int instrument, final long tradeId, final boolean isCorrection) {
            kind = isCorrection ? Kind.BUST : Kind.TRADE;
            reference = new Reference(instrument, tradeId, 0, null, Bytes32.ZERO);
        }

        @Override
        public void beginFee(final int instrument, final long tradeId) {
            kind = Kind.FEE;
            reference = new Reference(instrument, tradeId, 0, null, Bytes32.ZERO);
        }

        @Override
        public void beginBooking(
            final BalanceChange change, final long high, final long low, final int counterparty, final long[] words) {
            final Bytes32 external = Bytes32.read(word -> words[word]);
            kind = Kind.valueOf(change.name());
            reference = switch (kind) {
                case CORRECTION -> new Reference(0, 0, 0, (high | low) == 0 ? null : new UUID(high, low), external);
                case DEPOSIT, REVERSAL -> new Reference(0, low, counterparty, null, external);
                default -> new Reference(0, 0, counterparty, new UUID(high, low), external);
            };
        }

        @Override
        public void end() {
            kind = Kind.POLICY;
            reference = Reference.NONE;
        }

        @Override
        public void changed(final int account, final int asset, final long amount, final long balance) {
            post(Book.ACCOUNT, account, asset, amount, balance);
            switch (kind) {
                case DEPOSIT, REVERSAL, WITHDRAWAL -> post(Book.CHANNEL, reference.counterparty(), asset, -amount, 0);
                case CORRECTION -> post(Book.CORRECTIONS, 0, asset, -amount, 0);
                default -> { }
            }
        }

        private void post(final Book book, final int account, final int asset, final long amount, final long balance) {
            final Posting last = pending.peekLast();
            final int index = last != null && last.sequence() == state.sequence() ? last.index() + 1 : 0;
            pending.add(new Posting(
                state.sequence(), index, state.timeNs(), book, account, asset, amount, balance, kind, reference));
        }

        @Override
        public void savepoint() {
            savedSize = pending.size();
        }

        @Override
        public void rollBack() {
            while (pending.size() > savedSize) {
                pending.removeLast();
            }
        }
    }
}
