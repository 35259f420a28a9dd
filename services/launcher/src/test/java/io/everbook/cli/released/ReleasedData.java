package io.everbook.cli.released;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetFees;
import io.everbook.api.TradingSession;
import io.everbook.cli.Everbook;
import io.everbook.client.ClientConfig;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.BookView;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.Halt;
import io.everbook.site.Participants;
import io.everbook.site.Site;
import io.everbook.site.SiteConfig;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes the archive of a release: an embedded exchange, a site with one member, and the release's own report of the
 * state of each. {@code write.sh} runs this source file against the release's jar, so it stands alone and uses only the
 * API of the first release.
 */
final class ReleasedData {
    static final int OPERATOR = 1;
    static final int TRADER = 2;
    static final List<Integer> INSTRUMENTS = List.of(7, 8);

    private static final String SECRET = "released";
    private static final String CONFIG = "site.properties";
    private static final int BEFORE_SNAPSHOT = 150;
    private static final int COMMANDS = 200;
    /** The smallest value that a site accepts. */
    private static final int SNAPSHOT_INTERVAL = 1_000;
    private static final long START_NS = 1_790_000_000_000_000_000L;
    private static final long DEADLINE_SECONDS = 60;
    private static final EventListener IGNORE = new EventListener() { };

    private ReleasedData() {
    }

    /**
     * Writes the data into the working directory, which must be empty, and packs it.
     *
     * @param args the archive to write.
     * @throws Exception if the release fails.
     */
    public static void main(final String... args) throws Exception {
        final Path work = Path.of("").toAbsolutePath();
        writeExchange(work);
        writeSite(work);
        pack(work, Path.of(args[0]));
    }

    private static void writeExchange(final Path work) throws Exception {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(embedded(work).conclude())) {
            define(exchange.logon(OPERATOR, IGNORE)::submit);
            final TradingSession trader = exchange.logon(TRADER, IGNORE);
            trade(trader::submit, 0, BEFORE_SNAPSHOT);
            exchange.snapshot().get();
            trade(trader::submit, BEFORE_SNAPSHOT, COMMANDS);
        }
        try (EmbeddedExchange exchange = EmbeddedExchange.open(embedded(work).conclude())) {
            Files.writeString(work.resolve("exchange.txt"), describe(exchange));
        }
    }

    /** The clock and the boot id are constant, so that the files do not depend on the machine. */
    static EmbeddedConfig.Builder embedded(final Path work) {
        return EmbeddedConfig.builder().directory(work.resolve("exchange")).clock(() -> START_NS).bootId(1)
            .engine(EngineConfig.builder().maxOrders(4_096).conclude());
    }

    static String describe(final EmbeddedExchange exchange) {
        final StringBuilder text = new StringBuilder(String.format("sequence %s chain %x business %x full %x\n",
            exchange.sequence(), exchange.chain(), exchange.businessHash(), exchange.fullHash()));
        for (final int instrument : INSTRUMENTS) {
            final BookView book = exchange.book(instrument);
            for (final Side side : List.of(Side.BUY, Side.SELL)) {
                for (int level = 0; level < book.levels(side); level++) {
                    text.append(instrument + " " + side + " " + book.quantity(side, level) + " at "
                        + book.price(side, level) + " in " + book.orders(side, level) + "\n");
                }
            }
        }
        return text.toString();
    }

    private static void writeSite(final Path work) throws Exception {
        final String members = "0,one" + freeEndpoints();
        Files.write(work.resolve(CONFIG), List.of("site.name=one", "site.member=0", "site.dir=site",
            "site.aeronDir=driver", "cluster.members=" + members, "cluster.secret=" + SECRET,
            "auth." + OPERATOR + "=" + Participants.digest(SECRET),
            "auth." + TRADER + "=" + Participants.digest(SECRET),
            "engine.maxOrders=4096", "snapshot.interval=" + SNAPSHOT_INTERVAL));
        final Site site = Site.launch(SiteConfig.load(Path.of(CONFIG)), StopPoints.NONE, Halt.PROCESS, System.out);
        try (site; MediaDriver driver = launchDriver(work.resolve("client"))) {
            try (ExchangeClient operator = logOn(driver, members, OPERATOR, IGNORE)) {
                define(command -> submit(operator, command));
            }
            // A site of a release before 0.2.0 starts at logic version 1. The first release has no other version.
            if (Everbook.commandLine().getSubcommands().containsKey("upgrade")) {
                System.out.print(everbook("upgrade", "commit", "--config", CONFIG, "--reason", "newest"));
            }
            try (ExchangeClient trader = logOn(driver, members, TRADER, IGNORE)) {
                trade(command -> submit(trader, command), 0, BEFORE_SNAPSHOT);
                // Rejected commands reach the interval, and compress better than orders.
                for (int i = BEFORE_SNAPSHOT; i < SNAPSHOT_INTERVAL; i++) {
                    submit(trader, new CancelOrder().instrument(INSTRUMENTS.get(0)).clientOrderId(3, 1));
                }
                await("a snapshot", () -> Stream.of(work.resolve("site/snapshots").toFile().list())
                    .anyMatch(name -> trader.poll() >= 0 && name.endsWith(".everbook")));
                trade(command -> submit(trader, command), BEFORE_SNAPSHOT, COMMANDS);
            }
        }
        IoUtil.delete(work.resolve("driver").toFile(), true);
        Files.writeString(work.resolve("site.json"),
            everbook("journal", "replay", "--json", "--orders", "--config", CONFIG, "site/journal"));
    }

    private static String freeEndpoints() throws IOException {
        final List<DatagramSocket> sockets = new ArrayList<>();
        final StringBuilder endpoints = new StringBuilder();
        while (sockets.size() < 6) {
            sockets.add(new DatagramSocket(0, InetAddress.getByName("127.0.0.1")));
            endpoints.append(",127.0.0.1:").append(sockets.get(sockets.size() - 1).getLocalPort());
        }
        sockets.forEach(DatagramSocket::close);
        return endpoints.toString();
    }

    private static String everbook(final String... arguments) throws IOException {
        final StringWriter output = new StringWriter();
        final int exitCode = Everbook.commandLine().setOut(new PrintWriter(output)).execute(arguments);
        if (exitCode != 0) {
            throw new IOException(List.of(arguments) + " exited with " + exitCode + ": " + output);
        }
        return output.toString();
    }

    static MediaDriver launchDriver(final Path directory) {
        return MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(directory.toString())
            .threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true));
    }

    static ExchangeClient logOn(
        final MediaDriver driver, final String members, final int session, final EventListener listener) {
        final ExchangeClient client = new ExchangeClient(new ClientConfig().members(members).localAddress("127.0.0.1")
            .session(session).participant(session).secret(SECRET).listener(listener)
            .resumeFromEvent(ClientConfig.NEW_EVENTS).aeronDirectory(driver.aeronDirectoryName()));
        await("the logon of session " + session, () -> client.poll() >= 0 && client.state() == ClientState.LOGGED_ON);
        return client;
    }

    static void submit(final ExchangeClient client, final Command<?> command) {
        client.submit(command);
        await("a response", () -> client.poll() >= 0 && client.unanswered() == 0);
    }

    private static void await(final String what, final BooleanSupplier condition) {
        final long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_SECONDS);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("waited " + DEADLINE_SECONDS + " s for " + what);
            }
            LockSupport.parkNanos(100_000);
        }
    }

    private static void define(final Consumer<Command<?>> operator) {
        operator.accept(new DefineParticipant().participant(TRADER));
        operator.accept(new DefineAccount().account(TRADER).participant(TRADER));
        operator.accept(new DefineSession().newSession(TRADER).participant(TRADER).trader(true));
        operator.accept(new ChangeSession().targetSession(TRADER).account(TRADER));
        INSTRUMENTS.forEach(id -> operator.accept(new DefineInstrument().instrument(id).tickSize(5).lotSize(10)));
        operator.accept(new SetFees().account(0).instrument(INSTRUMENTS.get(0)).rates(-10, 50));
        operator.accept(new ChangeInstrumentRules().instrument(INSTRUMENTS.get(1)).allocation(Allocation.PRO_RATA, 10));
    }

    private static void trade(final Consumer<Command<?>> trader, final int from, final int to) {
        final Random random = new Random(from);
        for (int id = from + 1; id <= to; id++) {
            trader.accept(command(random, id));
        }
    }

    private static Command<?> command(final Random random, final int id) {
        final int instrument = INSTRUMENTS.get(random.nextInt(INSTRUMENTS.size()));
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final int away = side == Side.BUY ? -5 : 5;
        final long price = 10_000 + away * (random.nextInt(16) - 3);
        final long quantity = 10L * (1 + random.nextInt(20));
        final int earlier = 1 + random.nextInt(id);
        final NewOrder order = new NewOrder().instrument(instrument).clientOrderId(0, id).side(side).quantity(quantity);
        final NewSpecialOrder special =
            new NewSpecialOrder().instrument(instrument).clientOrderId(0, id).side(side).quantity(quantity);
        return switch (random.nextInt(20)) {
            case 0, 1 -> new CancelOrder().instrument(instrument).clientOrderId(0, earlier);
            case 2 -> new AmendOrder().instrument(instrument).clientOrderId(0, earlier).price(price).quantity(quantity);
            case 3 -> order.market();
            case 4 -> order.limit(price - 8 * away).timeInForce(TimeInForce.IOC);
            case 5 -> special.stop(price - 20 * away);
            case 6 -> special.stopLimit(price - 20 * away, price);
            case 7 -> special.trailing(150);
            case 8 -> special.quantity(quantity * 5).limit(price).iceberg(quantity);
            case 9 -> special.limit(price).hidden();
            case 10 -> special.pegged(PegPrice.PRIMARY, 2 * away);
            case 11 -> new NewOrderList().instrument(instrument).oco(
                new OrderLeg().clientOrderId(1, id).side(Side.SELL).quantity(quantity).limit(price + 150),
                new OrderLeg().clientOrderId(2, id).side(Side.SELL).quantity(quantity).stop(price - 150));
            case 12 -> new MassQuote().quoteId(id).quote(instrument, price - 50, quantity, price + 50, quantity);
            default -> order.limit(price);
        };
    }

    /** A journal file has over 1 GB, nearly all zeros. An entry omits final zeros, and its comment is the length. */
    private static void pack(final Path work, final Path archive) throws IOException {
        try (Stream<Path> files = Files.walk(work);
            ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (final Path file : files.skip(1).sorted().toList()) {
                final boolean isDirectory = Files.isDirectory(file);
                final ZipEntry entry = new ZipEntry(work.relativize(file) + (isDirectory ? "/" : ""));
                entry.setComment(isDirectory ? null : Long.toString(Files.size(file)));
                zip.putNextEntry(entry);
                if (!isDirectory) {
                    try (InputStream in = Files.newInputStream(file)) {
                        zip.write(in.readNBytes(lengthWithoutFinalZeros(file)));
                    }
                }
            }
        }
    }

    private static int lengthWithoutFinalZeros(final Path file) throws IOException {
        final byte[] zeros = new byte[1 << 12];
        final byte[] page = new byte[zeros.length];
        long length = 0;
        try (InputStream in = Files.newInputStream(file)) {
            long position = 0;
            for (int read; (read = in.readNBytes(page, 0, page.length)) > 0;) {
                position += read;
                length = Arrays.equals(page, 0, read, zeros, 0, read) ? length : position;
            }
        }
        return Math.toIntExact(length);
    }

    static void unpack(final Path archive, final Path work) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (final ZipEntry entry : Collections.list(zip.entries())) {
                final Path file = work.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectory(file);
                } else {
                    try (InputStream in = zip.getInputStream(entry);
                        RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                        out.write(in.readAllBytes());
                        out.setLength(Long.parseLong(entry.getComment()));
                    }
                }
            }
        }
    }
}
