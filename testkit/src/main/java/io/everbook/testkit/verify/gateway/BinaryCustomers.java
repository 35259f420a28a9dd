package io.everbook.testkit.verify.gateway;

import com.paritytrading.nassau.soupbintcp.SoupBinTCP;
import com.paritytrading.nassau.soupbintcp.SoupBinTCPClient;
import io.everbook.api.Command;
import io.everbook.api.EventCursor;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.api.NewOrder;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.journal.Journals;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Side;
import io.everbook.testkit.process.Waiting;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Traders and a feed subscriber on the nassau library, which shares no code with the gateway. After a failure, each
 * trader resumes at the next gateway, and sends again the orders that the replay leaves unanswered. One thread runs all
 * of them.
 */
final class BinaryCustomers implements Customers {
    private static final long BOOK_MS = 15_000;
    private static final long PRICE = 5_000_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final List<Trader> traders = new ArrayList<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final Providers providers;
    private final FeedFollower feed;
    private long sent;
    private long resent;
    private long voided;
    private int comparedBooks;
    private volatile boolean isPaused;
    private volatile boolean isStopped;
    private volatile boolean isClosed;

    BinaryCustomers(final Providers providers) {
        this.providers = providers;
        feed = new FeedFollower(providers, complaints);
        IntStream.range(0, COUNT).forEach(i -> traders.add(new Trader(SandboxMarket.FIRST_TRADER + i)));
        final Thread thread = new Thread(this::run, "binary-customers");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, cause) -> complaints.add("the clients failed: " + cause));
        thread.start();
    }

    private void run() {
        while (!isClosed) {
            poll();
            LockSupport.parkNanos(POLL_NS);
        }
        traders.forEach(Trader::end);
        feed.end();
    }

    private synchronized void poll() {
        if (!isPaused && !isStopped) {
            traders.get((int) (sent++ % COUNT)).order();
        }
        traders.forEach(Trader::poll);
        feed.poll();
    }

    @Override
    public void pause(final boolean pauses) {
        isPaused = pauses;
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    @Override
    public synchronized List<String> unservedSince(final long timeNs) {
        return traders.stream().filter(trader -> !trader.isServedSince(timeNs)).map(trader -> "trader " + trader.id)
            .toList();
    }

    private synchronized List<FeedFollower.Shown> book() {
        return feed.book();
    }

    @Override
    public void checkWhilePaused(final List<String> failures) {
        comparedBooks++;
        if (!Waiting.holds(() -> FeedFollower.bookOf(providers.leaderJournal()).equals(book()), BOOK_MS)) {
            failures.add("the feed's book of " + book().size() + " orders differs from the journal's of "
                + FeedFollower.bookOf(providers.leaderJournal()).size());
        }
    }

    @Override
    public void check(final JournalOrders orders, final Map<String, Object> figures, final List<String> failures) {
        checkWhilePaused(failures);
        if (!Waiting.holds(() -> differences().isEmpty(), BOOK_MS)) {
            failures.addAll(differences());
        }
        complaints.stream().limit(COUNT).forEach(failures::add);
        synchronized (this) {
            figures.putAll(Map.of("orders", traders.stream().mapToLong(trader -> trader.count).sum(),
                "events", traders.stream().mapToLong(trader -> trader.events.size()).sum(), "ordersResent", resent,
                "eventsVoided", voided, "feedPackets", feed.packets(), "booksCompared", comparedBooks));
        }
    }

    /** Each trader has exactly the journal's events of its session, and no order was accepted twice. */
    private List<String> differences() {
        final Map<Integer, List<UnsafeBuffer>> stored = new HashMap<>();
        final EventCursor cursor = new EventCursor();
        try (JournalReader journal = Journals.open(providers.leaderJournal())) {
            for (JournalRecord record = journal.next(); record != null; record = journal.next()) {
                for (cursor.wrap(record); cursor.next();) {
                    if (cursor.header().eventNumber() != 0) {
                        final byte[] event = new byte[cursor.length()];
                        cursor.buffer().getBytes(cursor.offset(), event);
                        stored.computeIfAbsent(cursor.header().session(), id -> new ArrayList<>())
                            .add(comparable(new UnsafeBuffer(event)));
                    }
                }
            }
        }
        synchronized (this) {
            return traders.stream().filter(trader -> !trader.events.equals(stored.get(trader.id)))
                .map(trader -> "the " + trader.events.size() + " events of trader " + trader.id
                    + " differ from the journal's " + stored.get(trader.id).size()).toList();
        }
    }

    /** A connection receives its own greeting's response as LogonAccepted, of which only the header is the same. */
    private static UnsafeBuffer comparable(final UnsafeBuffer event) {
        final int template = new MessageHeaderDecoder().wrap(event, 0).templateId();
        return template == LogonAcceptedDecoder.TEMPLATE_ID || template == CommandAcceptedDecoder.TEMPLATE_ID
            ? new UnsafeBuffer(event, MessageHeaderDecoder.ENCODED_LENGTH, EventHeaderDecoder.ENCODED_LENGTH) : event;
    }

    @Override
    public synchronized void checkLoss(final List<String> failures) {
        if (voided == 0) {
            failures.add("no trader was told of void events");
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }

    private final class Trader extends SoupLine {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final List<UnsafeBuffer> events = new ArrayList<>();
        private final NavigableMap<Long, Long> unanswered = new TreeMap<>();
        private final int id;
        private int generation;
        private boolean isLoggedOn;
        private long count;
        private long answeredNs;

        private Trader(final int id) {
            super(id);
            this.id = id;
        }

        @Override
        int port(final int at) {
            return providers.binaryPort(at);
        }

        @Override
        void logOn() throws IOException {
            login(events.size() + 1);
            client.send(ByteBuffer.wrap(BinaryClient.logon(id, providers.signer(id), generation, 0)));
        }

        @Override
        public void loginAccepted(final SoupBinTCPClient session, final SoupBinTCP.LoginAccepted accepted) {
            final int offered = Integer.parseInt(accepted.getSession().trim());
            final int kept = (int) accepted.getSequenceNumber() - 1;
            if (kept > events.size() || kept < events.size() && offered == generation) {
                complaints.add("trader " + id + " has " + events.size() + " events, but was resumed after " + kept);
            } else {
                voided += events.size() - kept;
                events.subList(kept, events.size()).clear();
            }
            generation = offered;
        }

        @Override
        void onMessage(final UnsafeBuffer event) throws IOException {
            events.add(comparable(event));
            final int template = header.wrap(event, 0).templateId();
            if (template == LogonAcceptedDecoder.TEMPLATE_ID) {
                isLoggedOn = true;
                resent += unanswered.size();
                for (final long number : unanswered.keySet()) {
                    send(number);
                }
            } else if (template == OrderAcceptedDecoder.TEMPLATE_ID) {
                onAccepted(new OrderAcceptedDecoder().wrapAndApplyHeader(event, 0, header).clientOrderId().low());
            } else if (template == CommandRejectedDecoder.TEMPLATE_ID) {
                complaints.add("trader " + id + " had an order rejected: "
                    + new CommandRejectedDecoder().wrapAndApplyHeader(event, 0, header).reason());
            }
        }

        private void onAccepted(final long number) {
            answeredNs = System.nanoTime();
            if (unanswered.remove(number) == null) {
                complaints.add("the order " + number + " of trader " + id + " was accepted twice");
            }
        }

        @Override
        void onEnded() {
            isLoggedOn = false;
        }

        private void order() {
            if (unanswered.size() < MAX_OPEN_REQUESTS) {
                unanswered.put(++count, System.nanoTime());
                try {
                    if (isLoggedOn) {
                        send(count);
                    }
                } catch (final IOException ex) {
                    end();
                }
            }
        }

        private void send(final long number) throws IOException {
            final UnsafeBuffer message = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
            final int length = new NewOrder().instrument(1).clientOrderId(id, number)
                .side(Side.get((short) Customers.side(id, number))).limit(PRICE + number % 3)
                .quantity((1 + number % 4) * SandboxMarket.LOT).encode(message, 0, 0, 0, 0, 0);
            client.send(ByteBuffer.wrap(message.byteArray(), 0, length));
        }

        private boolean isServedSince(final long timeNs) {
            return (isStopped || answeredNs - timeNs > 0)
                && (unanswered.isEmpty() || unanswered.firstEntry().getValue() - timeNs > 0);
        }
    }
}
