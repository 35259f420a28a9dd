package io.everbook.testkit.bench.journal;

import io.everbook.api.EverbookException;
import io.everbook.outcome.OutcomeReader;
import io.everbook.protocol.OrderAnswerDecoder;
import io.everbook.protocol.OutcomeAnswerDecoder;
import io.everbook.protocol.QueryResult;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.bench.support.Timed;
import org.HdrHistogram.Histogram;

import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Measures sequential queries for random recent commands and orders in a complete outcome store, through the interface
 * that other processes use. An equal number of warm-up queries comes first. A wrong result causes an exception. Not
 * thread-safe.
 */
final class StoreQueries implements AutoCloseable {
    private static final int PRECISION = 3;
    private static final long SEED = 7;
    private static final long OPEN_NS = TimeUnit.SECONDS.toNanos(30);
    /** The range of queried commands, which is smaller than an outcome store retains by default. */
    private static final long NEWEST_COMMANDS = 1 << 17;

    private final SplittableRandom random = new SplittableRandom(SEED);
    private final OutcomeReader reader;
    private final long commands;
    private final JournalOrders orders;
    private final long sequence;

    /** Opens the store for queries. */
    StoreQueries(final Path directory, final long commands, final JournalOrders orders) {
        this.commands = commands;
        this.orders = orders;
        sequence = orders.lastSequence();
        reader = OutcomeReader.open(directory);
        if (!reader.await(sequence, OPEN_NS)) {
            reader.close();
            throw new EverbookException("the outcome store in " + directory + " cannot be queried at sequence "
                + sequence);
        }
    }

    /** Queries command outcomes by session and command number. */
    Timed outcomes(final int count) {
        return measure(count, this::isOutcomeKnown);
    }

    /** The status of orders by the exchange's id. */
    Timed ordersById(final int count) {
        return measure(count, this::isOrderKnownById);
    }

    /** The status of orders by session and client order id. */
    Timed ordersByClientId(final int count) {
        return measure(count, this::isOrderKnownByClientId);
    }

    private boolean isOutcomeKnown() {
        final long before = commands - 1 - random.nextLong(Math.min(commands, NEWEST_COMMANDS));
        final OutcomeAnswerDecoder answer =
            reader.outcome(Script.session(before), Script.number(before), 0, sequence);
        return answer.result() == QueryResult.ANSWERED && answer.decidedSequence() > 0;
    }

    private boolean isOrderKnownById() {
        final long id = orders.id(random.nextInt(orders.kept()));
        return isAnswer(reader.order(id, sequence), id);
    }

    private boolean isOrderKnownByClientId() {
        final int place = random.nextInt(orders.kept());
        return isAnswer(reader.order(orders.session(place), orders.high(place), orders.low(place), sequence),
            orders.id(place));
    }

    private static boolean isAnswer(final OrderAnswerDecoder answer, final long id) {
        return answer.result() == QueryResult.ANSWERED && answer.orderId() == id;
    }

    private static Timed measure(final int count, final BooleanSupplier query) {
        time(count, query);
        return time(count, query);
    }

    private static Timed time(final int count, final BooleanSupplier query) {
        final Histogram latency = new Histogram(PRECISION);
        final long firstNs = System.nanoTime();
        for (int i = 0; i < count; i++) {
            final long startNs = System.nanoTime();
            final boolean right = query.getAsBoolean();
            latency.recordValue(System.nanoTime() - startNs);
            if (!right) {
                throw new EverbookException("the outcome store returned a wrong result for query " + i);
            }
        }
        return new Timed(latency, System.nanoTime() - firstNs);
    }

    @Override
    public void close() {
        reader.close();
    }
}
