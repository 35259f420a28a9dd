package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.testkit.process.Waiting;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * FIX traders and drop copies, half on QuickFIX/J and half on QuickFIX C++. Both engines validate messages against the
 * FIX 4.4 dictionary, and fail over by themselves. Where QuickFIX C++ is not installed, QuickFIX/J runs all sessions.
 */
final class FixCustomers implements Customers {
    private static final long TIMEOUT_MS = 60_000;
    private static final int RELAYED_TRADERS = 2;

    private final Map<String, List<FixTrader>> byEngine = new TreeMap<>();
    private final List<FixTrader> clients = new ArrayList<>();
    private final List<FixTrader> traders = new ArrayList<>();
    private final List<FixEngine> engines = new ArrayList<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, String> skipped = new TreeMap<>();
    private final Providers providers;
    private final LineFaults lines;
    private long sent;
    private volatile boolean isPaused;

    FixCustomers(final Providers providers) {
        this.providers = providers;
        providers.definePasswords();
        lines = new LineFaults(providers, complaints::add);
        QuickFixCpp.missingTool(providers.workspace().logs()).ifPresent(why -> skipped.put(QuickFixCpp.NAME, why));
        final int middle = SandboxMarket.FIRST_TRADER + COUNT / 2;
        addHalf(QuickFixJava.NAME, SandboxMarket.FIRST_TRADER, SandboxMarket.OPERATOR);
        addHalf(skipped.isEmpty() ? QuickFixCpp.NAME : QuickFixJava.NAME, middle, middle);
        try {
            byEngine.forEach(this::startEngine);
            Waiting.until(() -> clients.stream().allMatch(client -> client.logons() > 0), TIMEOUT_MS,
                () -> "the FIX clients to log on; see " + providers.workspace().logs());
        } catch (final RuntimeException ex) {
            close();
            throw ex;
        }
        clock.scheduleAtFixedRate(this::sendNext, 0, 1_000_000 / RATE, TimeUnit.MICROSECONDS);
    }

    private void addHalf(final String engine, final int firstTrader, final int copiedParticipant) {
        final List<FixTrader> half = new ArrayList<>();
        for (int id = firstTrader; id < firstTrader + COUNT / 2; id++) {
            half.add(id < firstTrader + RELAYED_TRADERS ? lines.relayedClient(id, FixTrader.ORDER_ENTRY, ports(id))
                : new FixTrader(id, FixTrader.ORDER_ENTRY, ports(id), complaints::add));
        }
        traders.addAll(half);
        half.add(lines.relayedClient(copiedParticipant, FixTrader.DROP_COPY, ports(copiedParticipant)));
        clients.addAll(half);
        byEngine.computeIfAbsent(engine, absent -> new ArrayList<>()).addAll(half);
    }

    private List<Integer> ports(final int id) {
        final int count = Providers.NAMES.size();
        return IntStream.range(id, id + count).mapToObj(at -> providers.fixPort(at % count)).toList();
    }

    private void startEngine(final String name, final List<FixTrader> sessions) {
        final FixEngine engine = QuickFixCpp.NAME.equals(name)
            ? new QuickFixCpp(providers, sessions) : new QuickFixJava(providers, sessions);
        engines.add(engine);
        sessions.forEach(client -> client.runOn(engine));
    }

    private void sendNext() {
        if (!isPaused) {
            traders.get((int) (sent++ % COUNT)).sendNext();
        }
    }

    @Override
    public Map<String, Runnable> lineFaults() {
        return lines.byName();
    }

    @Override
    public Map<String, String> skipped() {
        return skipped;
    }

    @Override
    public void pause(final boolean pauses) {
        isPaused = pauses;
    }

    @Override
    public void stop() {
        clock.shutdown();
        Waiting.holds(clock::isTerminated, TIMEOUT_MS);
    }

    @Override
    public List<String> unservedSince(final long timeNs) {
        final List<String> unserved = new ArrayList<>();
        for (final FixTrader client : clients) {
            if (clock.isShutdown() || client.hasReportSince(timeNs)) {
                client.unansweredBefore(timeNs).ifPresent(unserved::add);
            } else {
                unserved.add(client.toString());
            }
        }
        return unserved;
    }

    @Override
    public void check(final JournalOrders journal, final Map<String, Object> figures, final List<String> failures) {
        final Map<Long, Integer> bodies = new HashMap<>();
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        for (final FixTrader client : clients) {
            final long last = journal.lastExecId(client.id());
            Waiting.holds(() -> client.blotter().hasReached(last),
                TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()));
            compare(client.toString(), client.blotter(), journal.visibleTo(client.id()), bodies, failures);
        }
        complaints.stream().limit(COUNT).forEach(failures::add);
        close();
        for (int at = 0; at < Providers.NAMES.size(); at++) {
            compare("the drop copy replayed at " + Providers.NAMES.get(at), replayDropCopy(at, journal, failures),
                journal.visibleTo(SandboxMarket.OPERATOR), bodies, failures);
        }
        figures.putAll(sum(traders));
        figures.put("orders", traders.stream().mapToLong(FixTrader::orders).sum());
        figures.put("logons", clients.stream().mapToLong(FixTrader::logons).sum());
        final Map<String, Long> copied = clients.get(COUNT / 2).blotter().counts();
        figures.put("dropCopy", copied.get("reports"));
        figures.put("dropCopyTradeCancels", copied.getOrDefault(FixBlotter.TRADE_CANCELS, 0L));
        byEngine.forEach((name, sessions) -> figures.put(name, sum(sessions)));
    }

    @Override
    public void checkLoss(final List<String> failures) {
        byEngine.forEach((name, sessions) -> Stream.of(FixBlotter.TRADE_CANCELS, FixBlotter.ORDER_CANCELS)
            .filter(kind -> sum(sessions).getOrDefault(kind, 0L) == 0)
            .forEach(kind -> failures.add("the traders on " + name + " received no " + kind)));
        clients.stream().filter(client -> client.blotter().counts().getOrDefault(FixBlotter.NEWS, 0L) != 1)
            .forEach(client -> failures.add(client + " did not receive exactly one News about the void reports"));
    }

    /** Compares a view with the journal, and its reports with those that other connections received. */
    private static void compare(
        final String name, final FixBlotter blotter, final List<JournalOrders.History> journal,
        final Map<Long, Integer> bodies, final List<String> failures) {
        final List<String> differences = blotter.differences(journal);
        blotter.bodyHashes().forEach((execId, hash) -> {
            if (!bodies.computeIfAbsent(execId, absent -> hash).equals(hash)) {
                differences.add("ExecID " + execId + " had a different body on another connection");
            }
        });
        if (!differences.isEmpty()) {
            failures.add(name + " has " + differences.size() + " differences; the first: " + differences.get(0));
        }
    }

    private FixBlotter replayDropCopy(final int gateway, final JournalOrders journal, final List<String> failures) {
        final FixBlotter blotter = new FixBlotter();
        final long last = journal.lastExecId(SandboxMarket.OPERATOR);
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        try (FixClient copy =
            new FixClient(
                SocketClient.connect(providers.fixPort(gateway)), SandboxMarket.OPERATOR, FixTrader.DROP_COPY)) {
            copy.logOn(providers.signer(SandboxMarket.OPERATOR), "|141=Y|9017=0");
            while (!blotter.hasReached(last) && System.nanoTime() - deadlineNs < 0) {
                blotter.apply(copy.receive());
            }
        } catch (final UncheckedIOException ex) {
            failures.add("the drop copy at " + Providers.NAMES.get(gateway) + " ended early: " + ex.getMessage());
        }
        return blotter;
    }

    /** Adds up the counts of the traders among the clients. */
    private static Map<String, Long> sum(final List<FixTrader> sessions) {
        final Map<String, Long> sums = new TreeMap<>();
        sessions.stream().filter(FixTrader::isTrader)
            .forEach(client -> client.blotter().counts().forEach((name, count) -> sums.merge(name, count, Long::sum)));
        return sums;
    }

    @Override
    public void close() {
        clock.shutdownNow();
        engines.forEach(FixEngine::close);
        engines.clear();
        lines.close();
    }
}
