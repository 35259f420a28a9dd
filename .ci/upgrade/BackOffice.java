import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Bytes32;
import io.everbook.api.EventListener;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.Withdrawal;
import io.everbook.api.wallet.FileWalletLog;
import io.everbook.api.wallet.Payment;
import io.everbook.api.wallet.Receipt;
import io.everbook.api.wallet.Wallet;
import io.everbook.api.wallet.WalletDriver;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.PriceFeed;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * The operator's programs for venue.yaml: a wallet service, a price feed, and two withdrawals of 1 USDT a second until
 * the file "stop" exists. The files "deposits" and "payments" play the bank, and "withdrawals" lists accepted requests.
 */
public final class BackOffice implements Wallet, EventListener {
    private static final int CHANNEL = 1;
    private static final int USDT = 2;
    private static final int PERPETUAL = 2;

    private int nextWithdrawal = read("withdrawals").size() + 1;
    private long nextWithdrawalMs;

    /** The arguments are the members and the standbys. */
    public static void main(String[] sites) throws InterruptedException {
        BackOffice office = new BackOffice();
        try (MediaDriver media = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(new SleepingMillisIdleStrategy(2)));
            FileWalletLog log = FileWalletLog.open(Path.of("wallet.log"), CHANNEL)) {
            WalletDriver driver = new WalletDriver(log, office, System.err::println);
            ExchangeClient custody = connect(sites, media, 10, driver);
            ExchangeClient requests = connect(sites, media, 11, office);
            PriceFeed feed = new PriceFeed(connect(sites, media, 12, new EventListener() { }),
                Duration.ofSeconds(1), Duration.ofSeconds(10), System.err::println)
                .source(0, () -> List.of(new PriceEntry(PERPETUAL, 500_100, 0, nowNs())));
            while (true) {
                custody.poll();
                driver.poll(custody, System.nanoTime());
                feed.poll(nowNs());
                office.withdraw(requests);
                Thread.sleep(5);
            }
        }
    }

    private static ExchangeClient connect(String[] sites, MediaDriver media, int session, EventListener listener) {
        return new ExchangeClient(new ClientConfig().members(sites[0]).standbys(sites[1]).localAddress("127.0.0.1")
            .aeronDirectory(media.aeronDirectoryName()).resumeFromEvent(ClientConfig.NEW_EVENTS).listener(listener)
            .participant(1).secret(read("office.key").get(0).split(":", 2)[1]).session(session));
    }

    private void withdraw(ExchangeClient client) {
        client.poll();
        long nowMs = System.currentTimeMillis();
        if (client.unanswered() == 0 && nowMs >= nextWithdrawalMs && Files.notExists(Path.of("stop"))) {
            nextWithdrawalMs = nowMs + 500;
            client.submit(new RequestWithdrawal().terms(new Withdrawal(
                new UUID(0, nextWithdrawal), 70, USDT, 1_000_000, 5, CHANNEL, Bytes32.parse("bank"))));
        }
    }

    @Override
    public void onCommandDecided(long number, Reason reason, long sequence) {
        if (reason == Reason.NONE) {
            append("withdrawals", Integer.toString(nextWithdrawal++));
        } else {
            System.err.println("withdrawal " + nextWithdrawal + ": " + reason);
        }
    }

    /** A line is the account, the asset and the amount in units. */
    @Override
    public List<Receipt> nextDeposits(String cursor) {
        int done = cursor.isEmpty() ? 0 : Integer.parseInt(cursor);
        return read("deposits").stream().skip(done).limit(1).map(line -> line.split(" "))
            .map(fields -> Receipt.deposit(Integer.toString(done + 1), Bytes32.parse("deposit-" + done),
                Integer.parseInt(fields[0]), Integer.parseInt(fields[1]), Long.parseLong(fields[2]))).toList();
    }

    /** The bank recognises a repeat by its claim, so a request that is claimed twice gets two lines. */
    @Override
    public Payment pay(long claim, Withdrawal withdrawal) {
        String line = withdrawal.requestId().getLeastSignificantBits() + " " + claim;
        if (!read("payments").contains(line)) {
            append("payments", line);
        }
        return Payment.paid(Bytes32.parse("payment-" + claim));
    }

    private static long nowNs() {
        return System.currentTimeMillis() * 1_000_000;
    }

    private static List<String> read(String file) {
        try {
            return Files.readAllLines(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void append(String file, String line) {
        try {
            Files.writeString(Path.of(file), line + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
