package io.everbook.testkit.verify.gateway;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.testkit.process.Waiting;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * WebSocket traders. After a timeout or an error, each resends its open requests to the next gateway under the same
 * client order ids. One more client keeps an order book from the depth stream.
 */
final class JsonCustomers implements Customers {
    private static final String LISTED_ORDERS = "ordersListedAsVoid";
    private static final String LISTED_TRADES = "tradesListedAsVoid";

    private final Map<String, Integer> voided = new TreeMap<>(Map.of(LISTED_ORDERS, 0, LISTED_TRADES, 0));
    private final List<Trader> traders = new ArrayList<>();
    private final AtomicLong retries = new AtomicLong();
    private final AtomicLong repeats = new AtomicLong();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final StreamedBook book = new StreamedBook(false, complaints::add);
    private final Providers providers;
    private volatile boolean isClosed;
    private long sent;
    private volatile boolean isPaused;

    /** An order as its response described it. */
    private record Acknowledged(long orderId, long timeMs, List<Long> tradeIds) {
    }

    JsonCustomers(final Providers providers) {
        this.providers = providers;
        for (int i = 0; i < COUNT; i++) {
            final Trader trader = new Trader(SandboxMarket.FIRST_TRADER + i);
            traders.add(trader);
            roam(i, trader::serve);
        }
        roam(0, book::follow);
        clock.scheduleAtFixedRate(this::order, 0, 1_000_000 / RATE, TimeUnit.MICROSECONDS);
    }

    private void order() {
        if (!isPaused) {
            traders.get((int) (sent++ % COUNT)).order();
        }
    }

    /** On a thread of its own, from one gateway to the next whenever one fails it. */
    private void roam(final int first, final IntConsumer atPort) {
        final Thread thread = new Thread(() -> {
            for (int at = first; !isClosed; at++) {
                try {
                    atPort.accept(providers.jsonPort(at % Providers.NAMES.size()));
                } catch (final UncheckedIOException ex) {
                    Waiting.pause();
                }
            }
        }, "json-customer");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void pause(final boolean pauses) {
        isPaused = pauses;
    }

    @Override
    public void stop() {
        clock.shutdown();
        Waiting.holds(clock::isTerminated, 5_000);
    }

    @Override
    public List<String> unservedSince(final long timeNs) {
        return traders.stream().filter(trader -> !trader.isServedSince(timeNs)).map(trader -> "trader " + trader.id)
            .toList();
    }

    @Override
    public void checkLoss(final List<String> failures) {
        Stream.of(LISTED_ORDERS, LISTED_TRADES).filter(kind -> voided.get(kind) == 0)
            .forEach(kind -> failures.add("the traders received no " + kind));
    }

    @Override
    public void check(final JournalOrders journal, final Map<String, Object> figures, final List<String> failures) {
        for (final Trader trader : traders) {
            trader.differences(journal).stream().limit(1).forEach(failures::add);
        }
        figures.putAll(voided);
        if (!Waiting.holds(() -> book.levels().equals(book.levelsAt(providers.jsonPort(0))), 5_000)) {
            failures.add("the book built from the depth stream is " + book.levels() + ", but the exchange has "
                + book.levelsAt(providers.jsonPort(0)));
        }
        complaints.stream().limit(COUNT).forEach(failures::add);
        figures.putAll(Map.of("orders", traders.stream().mapToLong(trader -> trader.count).sum(),
            "retries", retries.get(), "retriesOfDecided", repeats.get(), "depthUpdates", book.updates()));
    }

    @Override
    public void close() {
        stop();
        isClosed = true;
    }

    private final class Trader {
        private final Map<String, Acknowledged> learned = new ConcurrentHashMap<>();
        private final NavigableMap<Long, Long> unanswered = new TreeMap<>();
        private final int id;
        private JsonClient line;
        private long count;
        private long answeredNs;

        private Trader(final int id) {
            this.id = id;
        }

        private synchronized void order() {
            if (unanswered.size() >= MAX_OPEN_REQUESTS) {
                return;
            }
            unanswered.put(++count, System.nanoTime());
            try {
                send(count);
            } catch (final UncheckedIOException ex) {
                line.close();
            }
        }

        private void send(final long number) {
            if (line != null) {
                line.send(
                    JsonClient.order(Customers.name(id, number), Customers.side(id, number), Customers.price(number)),
                        true);
            }
        }

        private void serve(final int port) {
            try (JsonClient next = JsonClient.loggedOn(port, id, providers.signer(id))) {
                synchronized (this) {
                    line = next;
                    retries.addAndGet(unanswered.size());
                    unanswered.keySet().forEach(this::send);
                }
                while (!isClosed && isDefinite(next.receive())) {
                    continue;
                }
            }
        }

        private synchronized boolean isDefinite(final String answer) {
            final JsonObject response = JsonParser.parseString(answer).getAsJsonObject();
            final boolean isRepeat = answer.contains("Duplicate order sent.");
            final JsonObject order = isRepeat
                ? response.getAsJsonObject("error").getAsJsonObject("data").getAsJsonObject("order")
                : response.getAsJsonObject("result");
            if (order == null) {
                if (!answer.matches(".*\"code\":-10(01|07|21).*")) {
                    complaints.add("unexpected gateway response: " + answer);
                }
                return false;
            }
            final String name = response.get("id").getAsString();
            repeats.addAndGet(isRepeat ? 1 : 0);
            learned.put(name, new Acknowledged(order.get("orderId").getAsLong(),
                order.get(isRepeat ? "time" : "transactTime").getAsLong(),
                JsonLoss.values(order, "fills", "tradeId").map(JsonElement::getAsLong).toList()));
            unanswered.remove(Long.parseLong(name.substring(name.lastIndexOf('-') + 1)));
            answeredNs = System.nanoTime();
            return true;
        }

        /** Every acknowledged order is in the journal exactly once, unless the gateways declare it void. */
        private List<String> differences(final JournalOrders journal) {
            final JsonLoss loss = new JsonLoss(providers, id);
            final List<String> differences = new ArrayList<>();
            voided.merge(LISTED_TRADES, loss.trades().size(), Integer::sum);
            learned.forEach((name, order) -> {
                final boolean isVoid = loss.isVoid(name, order.timeMs());
                final boolean isListed = isVoid && loss.lists(name);
                voided.merge(isListed ? LISTED_ORDERS : "ordersVoidedByTimeAlone", isVoid ? 1 : 0, Integer::sum);
                if (!journal.ordersNamed(name).equals(isVoid ? List.of() : List.of(order.orderId()))) {
                    differences.add(name + " was reported as " + (isVoid ? "void" : order)
                        + ", but the journal has the orders " + journal.ordersNamed(name));
                } else if (isListed && !loss.trades().containsAll(order.tradeIds())) {
                    differences.add(name + " is listed as void, but its trades " + order.tradeIds() + " are not");
                }
            });
            return differences;
        }

        private synchronized boolean isServedSince(final long timeNs) {
            return (clock.isShutdown() || answeredNs - timeNs > 0)
                && (unanswered.isEmpty() || unanswered.firstEntry().getValue() - timeNs > 0);
        }
    }
}
