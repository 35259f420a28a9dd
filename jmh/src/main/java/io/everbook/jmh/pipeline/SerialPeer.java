package io.everbook.jmh.pipeline;

import com.lmax.disruptor.BusySpinWaitStrategy;
import com.lmax.disruptor.RingBuffer;
import exchange.core2.core.ExchangeApi;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.config.ExchangeConfiguration;
import exchange.core2.core.processors.MatchingEngineRouter;
import exchange.core2.core.processors.RiskEngine;
import exchange.core2.core.processors.SharedPool;
import exchange.core2.core.processors.journaling.ISerializationProcessor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Calls exchange-core's journal, risk engine and matching engine in batches on the sender's thread. That project offers
 * no such mode. It shows what the pipeline would cost if its threads never waited for each other.
 */
final class SerialPeer extends PeerPipeline {
    /** Holds a batch, or all commands that open the market. */
    private static final int RING = 4_096;

    private final RingBuffer<OrderCommand> ring =
        RingBuffer.createMultiProducer(OrderCommand::new, RING, new BusySpinWaitStrategy());
    private final Responses responses;
    private final ISerializationProcessor journal;
    private final RiskEngine risk;
    private final MatchingEngineRouter matching;
    private long next;

    SerialPeer(final Path directory, final Responses responses) {
        this.responses = responses;
        final ExchangeConfiguration config = PeerSetting.STANDARD.configuration(directory);
        final SharedPool pool = new SharedPool(1, 1, 1);
        final ExchangeApi api =
            new ExchangeApi(ring, config.getPerformanceCfg().getBinaryCommandsLz4CompressorFactory().get());
        journal = config.getSerializationCfg().getSerializationProcessorFactory().apply(config);
        risk = new RiskEngine(0, 1, journal, pool, config);
        matching =
            new MatchingEngineRouter(0, 1, journal, config.getPerformanceCfg().getOrderBookFactory(), pool, config);
        journal.enableJournaling(0, api);
        openMarket(api);
        idle();
    }

    @Override
    void onSent() {
        if (ring.getCursor() - next + 1 >= PeerSetting.STANDARD.group()) {
            idle();
        }
    }

    @Override
    public void idle() {
        final long last = ring.getCursor();
        try {
            for (long sequence = next; sequence <= last; sequence++) {
                journal.writeToJournal(ring.get(sequence), sequence, sequence == last);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        while (next <= last) {
            final OrderCommand command = ring.get(next);
            command.matcherEvent = null;
            risk.preProcessCommand(next, command);
            matching.processOrder(next, command);
            risk.handlerRiskRelease(next, command);
            report(command, responses);
            next++;
        }
    }

    /** The journal has no method that closes its file. */
    @Override
    public void close() {
    }
}
