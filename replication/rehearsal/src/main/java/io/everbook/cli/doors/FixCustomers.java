package io.everbook.cli.doors;

import io.everbook.cli.trial.Waiting;
import io.everbook.engine.risk.Ledger;
import io.everbook.gateway.sandbox.FixLine;
import io.everbook.gateway.sandbox.Line;
import io.everbook.gateway.sandbox.Practice;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.LogFactory;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;

import java.io.ByteArrayInputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * QuickFIX/J initiators as they come, each with the three gateways' addresses and the dictionary of FIX 4.4, and one
 * more for the operator's drop copy. Their program signs Logons, sends orders and notes reports.
 */
final class FixCustomers extends ApplicationAdapter implements Customers {
    private static final String COPY = "EVERBOOK-DC";
    private static final Pattern AROUND_BODY = Pattern.compile("^.*?\\|(?=37=)|(453=.*)?10=\\d+\\|$");
    private static final long COPY_MS = 60_000;

    private final Map<Integer, Trader> traders = new TreeMap<>();
    private final Map<Long, String> copied = new ConcurrentHashMap<>();
    private final AtomicLong logons = new AtomicLong();
    private final AtomicLong resent = new AtomicLong();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Providers providers;
    private final SocketInitiator initiator;
    private volatile long lastCopied;
    private long sent;
    private volatile boolean isPaused;

    private static final class Trader {
        private final Map<Long, String> reports = new ConcurrentHashMap<>();
        private final Map<String, Long> unanswered = new ConcurrentHashMap<>();
        private volatile long answeredNs;
        private long count;
    }

    FixCustomers(final Providers providers) {
        this.providers = providers;
        IntStream.range(0, COUNT).forEach(i -> traders.put(Practice.FIRST_TRADER + i, new Trader()));
        try {
            initiator = new SocketInitiator(
                this, new MemoryStoreFactory(), settings(), new CompositeLogFactory(new LogFactory[0]),
                new DefaultMessageFactory());
            initiator.start();
        } catch (final ConfigError ex) {
            throw new IllegalStateException(ex);
        }
        Waiting.until(() -> logons.get() > COUNT, COPY_MS, () -> "the initiators to log on: " + complaints);
        clock.scheduleAtFixedRate(this::order, 0, 1_000_000 / RATE, TimeUnit.MICROSECONDS);
    }

    private SessionSettings settings() throws ConfigError {
        final StringBuilder text = new StringBuilder("[default]\nConnectionType=initiator\nBeginString=FIX.4.4\n"
            + "NonStopSession=Y\nHeartBtInt=2\nReconnectInterval=1\n"
            + "DataDictionary=io/everbook/gateway/fix/FIX44.xml\n");
        for (int id = Practice.OPERATOR; id < Practice.FIRST_TRADER + COUNT; id++) {
            text.append("[session]\nSenderCompID=").append(id).append("\nTargetCompID=")
                .append(id == Practice.OPERATOR ? COPY + "\nResetOnLogon=Y\n" : "EVERBOOK\n");
            for (int i = 0; i < Providers.NAMES.size(); i++) {
                final String place = i == 0 ? "" : Integer.toString(i);
                text.append("SocketConnectHost").append(place).append("=127.0.0.1\nSocketConnectPort").append(place)
                    .append('=').append(providers.fixPort((id + i) % Providers.NAMES.size())).append('\n');
            }
        }
        return new SessionSettings(new ByteArrayInputStream(text.toString().getBytes(US_ASCII)));
    }

    /** Also while its session is away: the initiator keeps the order, and sends it when it is asked to. */
    private void order() {
        if (isPaused) {
            return;
        }
        final int id = Practice.FIRST_TRADER + (int) (sent++ % COUNT);
        final Trader trader = traders.get(id);
        final String name = Customers.name(id, ++trader.count);
        final Message order = new Message();
        order.getHeader().setString(35, "D");
        set(order, FixLine.order(name, Customers.side(id, trader.count), Customers.price(trader.count)));
        trader.unanswered.put(name, System.nanoTime());
        Session.lookupSession(new SessionID("FIX.4.4", Integer.toString(id), "EVERBOOK")).send(order);
    }

    private static void set(final Message message, final String fields) {
        for (final String field : fields.split("\\|")) {
            message.setString(Integer.parseInt(field.split("=")[0]), field.split("=", 2)[1]);
        }
    }

    @Override
    public void toAdmin(final Message message, final SessionID session) {
        final String text = text(message);
        if ("A".equals(FixLine.field(text, 35))) {
            final int id = Integer.parseInt(session.getSenderCompID());
            set(message, FixLine.proof(providers.signer(id), id, session.getTargetCompID(), FixLine.field(text, 34),
                FixLine.field(text, 52)) + (id == Practice.OPERATOR ? "|9017=" + lastCopied : ""));
        } else if ("3".equals(FixLine.field(text, 35)) || text.contains("too low")) {
            complaints.add("an initiator said " + text);
        }
    }

    @Override
    public void fromAdmin(final Message message, final SessionID session) {
        if (text(message).contains("|35=3|") || text(message).contains("too low")) {
            complaints.add("a gateway said " + text(message));
        }
    }

    @Override
    public void onLogon(final SessionID session) {
        logons.incrementAndGet();
    }

    @Override
    public void fromApp(final Message message, final SessionID session) {
        final String text = message.toRawString().replace('\u0001', '|');
        final Trader trader = traders.get(Integer.parseInt(session.getSenderCompID()));
        if (!"8".equals(FixLine.field(text, 35))) {
            complaints.add("a gateway said " + text);
            return;
        }
        final long id = Long.parseLong(FixLine.field(text, 17));
        if ((trader == null ? copied : trader.reports).put(id, body(text)) != null) {
            complaints.add("a report came twice: " + text);
        }
        if (trader == null) {
            lastCopied = id;
        } else {
            resent.addAndGet(text.contains("|43=Y|") ? 1 : 0);
            trader.unanswered.remove(FixLine.field(text, 11));
            trader.answeredNs = System.nanoTime();
        }
    }

    private static String body(final String message) {
        return AROUND_BODY.matcher(message).replaceAll("");
    }

    private static String text(final Message message) {
        return message.toString().replace('\u0001', '|');
    }

    @Override
    public void pause(final boolean pauses) {
        isPaused = pauses;
    }

    @Override
    public void stop() {
        clock.shutdownNow();
    }

    @Override
    public boolean areServedSince(final long timeNs) {
        return traders.values().stream().allMatch(trader -> (clock.isShutdown() || trader.answeredNs - timeNs > 0)
            && trader.unanswered.values().stream().allMatch(sentNs -> sentNs - timeNs > 0));
    }

    @Override
    public void check(final Ledger journal, final Map<String, Object> figures, final List<String> failures) {
        final Map<Long, String> all = new HashMap<>();
        traders.forEach((id, trader) -> {
            Waiting.holds(() -> trader.reports.size() >= journal.executions().get(id).size(), 5_000);
            if (!trader.reports.keySet().equals(journal.executions().get(id))) {
                failures.add("trader " + id + " has " + trader.reports.size() + " reports, the journal "
                    + journal.executions().get(id).size());
            }
            LongStream.rangeClosed(1, trader.count).mapToObj(count -> Customers.name(id, count))
                .filter(name -> journal.ordersNamed(name).size() != 1).limit(1)
                .forEach(name -> failures.add(name + " is the orders " + journal.ordersNamed(name)));
            all.putAll(trader.reports);
        });
        all.values().stream().filter(report -> report.contains("|150=8|")).limit(1).forEach(failures::add);
        if (!Waiting.holds(() -> copied.size() >= all.size(), COPY_MS) || !copied.equals(all)) {
            failures.add("the drop copy has " + copied.size() + " reports, the traders " + all.size() + ", or others");
        }
        IntStream.range(0, Providers.NAMES.size()).filter(at -> !copyAt(at, all.size()).equals(all))
            .forEach(at -> failures.add("the gateway at " + Providers.NAMES.get(at) + " has other reports"));
        complaints.stream().limit(COUNT).forEach(failures::add);
        figures.putAll(Map.of("orders", sent, "reports", all.size(), "reportsResent", resent.get(), "logons",
            logons.get(), "dropCopy", copied.size()));
    }

    private Map<Long, String> copyAt(final int at, final int count) {
        final Map<Long, String> reports = new HashMap<>();
        try (FixLine copy = new FixLine(Line.connect(providers.fixPort(at)), Practice.OPERATOR, COPY)) {
            copy.logOn(providers.signer(Practice.OPERATOR), "|141=Y|9017=0");
            while (reports.size() < count) {
                final String message = copy.receive();
                if (message.contains("|35=8|")) {
                    reports.put(Long.parseLong(FixLine.field(message, 17)), body(message));
                }
            }
        } catch (final UncheckedIOException ex) {
            complaints.add("a drop copy ended early: " + ex.getMessage());
        }
        return reports;
    }

    @Override
    public void close() {
        stop();
        initiator.stop(true);
    }
}
