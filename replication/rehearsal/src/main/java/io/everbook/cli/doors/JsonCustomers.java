package io.everbook.cli.doors;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.cli.trial.Waiting;
import io.everbook.engine.risk.Ledger;
import io.everbook.gateway.sandbox.JsonLine;
import io.everbook.gateway.sandbox.Practice;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Traders over WebSocket who, after any silence or error, send again all that has no answer, under the same client
 * order ids, to the next gateway. Beside them one follows the depth stream, and keeps a book by it.
 */
final class JsonCustomers implements Customers {
    private static final Pattern ORDER_ID = Pattern.compile("\"orderId\":\"?(\\d+)");

    private final List<Trader> traders = new ArrayList<>();
    private final AtomicLong retries = new AtomicLong();
    private final AtomicLong repeats = new AtomicLong();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, String> book = new ConcurrentHashMap<>();
    private final Providers providers;
    private volatile boolean isClosed;
    private volatile long updates;
    private long sent;
    private volatile boolean isPaused;

    JsonCustomers(final Providers providers) {
        this.providers = providers;
        for (int i = 0; i < COUNT; i++) {
            final Trader trader = new Trader(Practice.FIRST_TRADER + i);
            traders.add(trader);
            roam(i, trader::serve);
        }
        roam(0, this::watch);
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

    private void watch(final int port) {
        try (JsonLine stream = new JsonLine(port, "/ws/btcusdt@depth@100ms")) {
            final JsonObject snapshot = depth(port);
            long known = snapshot.get("lastUpdateId").getAsLong();
            book.clear();
            apply(book, snapshot, "bids", "asks");
            for (boolean isFirst = true; !isClosed;) {
                final JsonObject update = JsonParser.parseString(stream.receive()).getAsJsonObject();
                if (update.get("u").getAsLong() > known) {
                    if (isFirst ? update.get("U").getAsLong() > known + 1 : update.get("U").getAsLong() != known + 1) {
                        complaints.add("the depth stream has a hole behind " + known + ": " + update);
                    }
                    apply(book, update, "b", "a");
                    known = update.get("u").getAsLong();
                    isFirst = false;
                    updates++;
                }
            }
        }
    }

    private static JsonObject depth(final int port) {
        try (JsonLine api = new JsonLine(port, "/ws-api/v3")) {
            api.send(JsonLine.request("1", "depth", "symbol=BTCUSDT"), true);
            final JsonObject result = JsonParser.parseString(api.receive()).getAsJsonObject().getAsJsonObject("result");
            if (result == null) {
                throw new UncheckedIOException(new IOException("no depth"));
            }
            return result;
        }
    }

    private static Map<String, String> apply(
        final Map<String, String> to, final JsonObject from, final String... sides) {
        for (final String side : sides) {
            for (final JsonElement level : from.getAsJsonArray(side)) {
                final JsonElement quantity = level.getAsJsonArray().get(1);
                to.compute(side.charAt(0) + level.getAsJsonArray().get(0).getAsString(),
                    (price, before) -> quantity.getAsBigDecimal().signum() == 0 ? null : quantity.getAsString());
            }
        }
        return to;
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
        return traders.stream().allMatch(trader -> trader.isServedSince(timeNs));
    }

    @Override
    public void check(final Ledger journal, final Map<String, Object> figures, final List<String> failures) {
        for (final Trader trader : traders) {
            LongStream.rangeClosed(1, trader.count).mapToObj(count -> Customers.name(trader.id, count))
                .filter(name -> !journal.ordersNamed(name).equals(Arrays.asList(trader.learned.get(name)))).limit(1)
                .forEach(name -> failures.add(
                    name + " was told as " + trader.learned.get(name) + ", and is " + journal.ordersNamed(name)));
        }
        if (!Waiting.holds(() -> book.equals(apply(new HashMap<>(), depth(providers.jsonPort(0)), "bids", "asks")),
            5_000)) {
            failures.add("the book of the depth stream is " + book + ", the exchange's "
                + depth(providers.jsonPort(0)));
        }
        complaints.stream().limit(COUNT).forEach(failures::add);
        figures.putAll(Map.of("orders", sent, "retries", retries.get(), "retriesOfDecided", repeats.get(),
            "depthUpdates", updates));
    }

    @Override
    public void close() {
        stop();
        isClosed = true;
    }

    private final class Trader {
        private final Map<String, Long> learned = new ConcurrentHashMap<>();
        private final NavigableMap<Long, Long> unanswered = new TreeMap<>();
        private final int id;
        private JsonLine line;
        private long count;
        private long answeredNs;

        private Trader(final int id) {
            this.id = id;
        }

        private synchronized void order() {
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
                    JsonLine.order(Customers.name(id, number), Customers.side(id, number), Customers.price(number)),
                        true);
            }
        }

        private void serve(final int port) {
            try (JsonLine next = JsonLine.loggedOn(port, id, providers.signer(id))) {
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
            final Matcher orderId = ORDER_ID.matcher(answer);
            final String name = answer.split("\"")[3];
            if (!orderId.find()) {
                if (!answer.matches(".*\"code\":-10(01|07|21).*")) {
                    complaints.add("a gateway said " + answer);
                }
                return false;
            }
            repeats.addAndGet(answer.contains("Duplicate order sent.") ? 1 : 0);
            learned.put(name, Long.parseLong(orderId.group(1)));
            unanswered.remove(Long.parseLong(name.substring(name.lastIndexOf('-') + 1)));
            answeredNs = System.nanoTime();
            return true;
        }

        private synchronized boolean isServedSince(final long timeNs) {
            return (clock.isShutdown() || answeredNs - timeNs > 0)
                && (unanswered.isEmpty() || unanswered.firstEntry().getValue() - timeNs > 0);
        }
    }
}
