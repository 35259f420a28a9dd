package io.everbook.cli.feed;

import io.aeron.driver.MediaDriver;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.feed.ReceiverCounts;
import io.everbook.feed.ReceiverState;
import io.everbook.feed.ReceiverTimes;
import io.everbook.protocol.FeedChannel;
import io.everbook.publish.MarketDataSubscriber;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * {@code everbook market-data} is a sample subscriber that joins a site's feed at any time, recovers from gaps and
 * prints the books as they change.
 */
@Command(
    name = "market-data",
    description = "Subscribe to a site's market data and print the order books. Exits with 1 if the feed is out of"
        + " sync or stale at the end.")
public final class MarketDataCommand implements Callable<Integer> {
    @Mixin
    private SubscriberOptions options;

    @Option(names = "--channel", paramLabel = "NAME", defaultValue = "LEVELS",
        description = "Feed channel: TOP, LEVELS or ORDERS (default: ${DEFAULT-VALUE}).")
    private FeedChannel channel;

    @Option(names = "--instrument", paramLabel = "SYMBOL|ID",
        description = "Print only this instrument (default: all).")
    private String instrument;

    @Option(names = "--depth", paramLabel = "N", defaultValue = "5",
        description = "Price levels to print per side (default: ${DEFAULT-VALUE}).")
    private int depth;

    @Option(names = "--every", paramLabel = "MS", defaultValue = "500",
        description = "Minimum interval between updates, in milliseconds (default: ${DEFAULT-VALUE}).")
    private int everyMs;

    @Option(names = "--partition", paramLabel = "N", defaultValue = "1",
        description = "The site's engine.partition (default: ${DEFAULT-VALUE}).")
    private int partition;

    @Mixin
    private Report report;

    public MarketDataCommand() {
    }

    @Override
    public Integer call() {
        final BookPrinter printer = new BookPrinter(report, instrument, depth, TimeUnit.MILLISECONDS.toNanos(everyMs));
        try (MediaDriver driver = options.driver();
             MarketDataSubscriber subscriber = new MarketDataSubscriber(
                 options.subscriber(driver, ""), partition, channel, ReceiverTimes.DEFAULT, printer)) {
            printer.fetchMissedTradesBy(subscriber.receiver()::fetchTrades);
            follow(subscriber, printer);
            return end(subscriber, printer);
        }
    }

    private void follow(final MarketDataSubscriber subscriber, final BookPrinter printer) {
        final IdleStrategy idle = SubscriberOptions.idleStrategy();
        final long startedNs = System.nanoTime();
        while (!options.isOver(startedNs) && !Thread.currentThread().isInterrupted()) {
            idle.idle(subscriber.poll());
            printer.poll(System.nanoTime());
        }
    }

    private int end(final MarketDataSubscriber subscriber, final BookPrinter printer) {
        final ReceiverCounts counts = subscriber.receiver().counts();
        final boolean inStep = subscriber.receiver().state() == ReceiverState.FOLLOWING;
        printer.print();
        report.line("%s at sequence %d: %d packets, %d gaps, %d snapshots", subscriber.receiver().state(),
            subscriber.receiver().sequence(), counts.applied(), counts.gaps(), counts.snapshots());
        report.field("inStep", inStep)
            .field("state", subscriber.receiver().state())
            .field("sequence", subscriber.receiver().sequence())
            .field("packets", counts.applied())
            .field("gaps", counts.gaps())
            .field("snapshots", counts.snapshots())
            .field("trades", printer.trades())
            .field("books", printer.books())
            .field("instruments", printer.definitions())
            .end();
        return inStep ? ExitCode.DONE : ExitCode.CHECK_FAILED;
    }
}
