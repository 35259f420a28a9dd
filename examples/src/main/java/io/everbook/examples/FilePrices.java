package io.everbook.examples;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EventListener;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.PriceFeed;
import io.everbook.perpetuals.PriceSource;
import io.everbook.protocol.Reason;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Feeds a perpetual from local files, each of which is one source. A script keeps replacing each file with one line
 * that holds a decimal price. If the script stops, its source becomes stale.
 */
public record FilePrices(Path file, int instrument, int priceDecimals) implements PriceSource {
    @Override
    public List<PriceEntry> latest() {
        try {
            long observedNs = Files.getLastModifiedTime(file).to(TimeUnit.NANOSECONDS);
            String line = Files.readString(file).replace("\uFEFF", "");
            // Without the line end, the first digits of a half-written price would pass as a price.
            if (!line.matches("\\s*\\d+(\\.\\d+)?\\s*\\n")) {
                throw new IllegalArgumentException(file + " must hold one complete line, such as 50000.25");
            }
            BigDecimal price = new BigDecimal(line.strip()).setScale(priceDecimals, RoundingMode.HALF_EVEN);
            return List.of(new PriceEntry(instrument, price.unscaledValue().longValueExact(), 0, observedNs));
        } catch (IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /**
     * The arguments are all members and standbys in the form of cluster.members, this host's IP address, a key file,
     * a session with the role PRICES, the instrument's id and price decimals, and up to eight files.
     */
    public static void main(String[] args) throws IOException {
        String[] key = Files.readString(Path.of(args[2])).strip().split(":", 2);
        ClientConfig config = new ClientConfig().members(args[0]).localAddress(args[1])
            .participant(Integer.parseInt(key[0])).secret(key[1]).session(Integer.parseInt(args[3]))
            .resumeFromEvent(ClientConfig.NEW_EVENTS).listener(new Rejections());
        int instrument = Integer.parseInt(args[4]);
        int decimals = Integer.parseInt(args[5]);
        List<String> files = List.of(args).subList(6, args.length);
        MediaDriver.Context media = new MediaDriver.Context().threadingMode(ThreadingMode.SHARED);
        try (MediaDriver driver = MediaDriver.launchEmbedded(media.dirDeleteOnShutdown(true));
            ExchangeClient client = new ExchangeClient(config.aeronDirectory(driver.aeronDirectoryName()))) {
            PriceFeed feed = new PriceFeed(client, Duration.ofSeconds(1), Duration.ofSeconds(10), System.err::println);
            for (int source = 0; source < files.size(); source++) {
                feed.source(source, new FilePrices(Path.of(files.get(source)), instrument, decimals));
            }
            while (!Thread.interrupted()) {
                feed.poll(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    private static final class Rejections implements EventListener {
        @Override
        public void onCommandDecided(long number, Reason reason, long sequence) {
            if (reason != Reason.NONE) {
                System.err.println("prices rejected: " + reason);
            }
        }
    }
}
