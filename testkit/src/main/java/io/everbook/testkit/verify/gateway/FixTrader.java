package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.FixClient;
import quickfix.SessionID;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The application behind one FIX session, either a trader or a drop copy. One thread sends its requests, and its
 * engine's thread delivers its messages.
 */
final class FixTrader {
    static final String ORDER_ENTRY = "EVERBOOK";
    static final String DROP_COPY = "EVERBOOK-DC";

    private static final int CYCLE = 10;

    /** The number of requests for which a passive order rests, so that every fault finds live orders. */
    private static final int RESTING = 3 * CYCLE;

    private final FixBlotter blotter = new FixBlotter();
    private final Map<String, Long> unanswered = new ConcurrentHashMap<>();
    private final AtomicLong logons = new AtomicLong();
    private final int id;
    private final SessionID session;
    private final List<Integer> ports;
    private final Consumer<String> complaints;
    private FixEngine engine;
    private volatile String invalidLogon;
    private volatile boolean isLogonInvalid;
    private volatile long answeredNs = System.nanoTime();
    private volatile long orders;
    private long requests;

    FixTrader(final int id, final String target, final List<Integer> ports, final Consumer<String> complaints) {
        this.id = id;
        this.ports = ports;
        this.complaints = complaints;
        session = new SessionID("FIX.4.4", Integer.toString(id), target);
    }

    void runOn(final FixEngine started) {
        engine = started;
    }

    /**
     * Sends the next request. Of every ten, five are orders that trade and two are passive orders. One replace moves an
     * earlier passive order into the market, one cancel removes the other, and one cancel races with a fill.
     */
    void sendNext() {
        if (unanswered.size() >= Customers.MAX_OPEN_REQUESTS) {
            return;
        }
        final long number = requests++;
        final long step = number % CYCLE;
        if (step < 2) {
            send("D", number, terms(number, Customers.side(id, number) == 1 ? "49000" : "51000"));
        } else if (step == 4 && number > RESTING) {
            send("G", number - step - RESTING, terms(number, Customers.price(number)));
        } else if (step == 6 && number > RESTING) {
            send("F", number - step - RESTING + 1, "");
        } else if (step == CYCLE - 1) {
            send("F", number - 1, "");
        } else {
            send("D", number, terms(number, Customers.price(number)));
        }
    }

    private static String terms(final long number, final String price) {
        return "|38=0.00" + (1 + number / 3 % 3) + "|40=2|44=" + price + "|59=1";
    }

    private void send(final String type, final long order, final String terms) {
        final boolean isNew = "D".equals(type);
        final String name = Customers.name(id, order);
        final String request = isNew ? name : name + "." + type;
        orders += isNew ? 1 : 0;
        unanswered.put(request, System.nanoTime());
        engine.send(session, type, "11=" + request + (isNew ? "" : "|41=" + name) + "|55=BTC/USDT|54="
            + Customers.side(id, order) + "|60=" + FixClient.now() + terms);
    }

    /** Puts fields into the next Logon for which the gateway must refuse it. */
    void invalidateNextLogon(final String fields) {
        invalidLogon = fields;
        engine.alterNextLogon(session, fields);
    }

    boolean hasSentInvalidLogon() {
        return invalidLogon == null;
    }

    /** Called with each session-level message that the engine sends. */
    void onSent(final String raw) {
        final String message = raw.replace('\u0001', '|');
        if (message.contains("|35=A|")) {
            isLogonInvalid = invalidLogon != null && message.contains("|" + invalidLogon + "|");
            if (isLogonInvalid) {
                invalidLogon = null;
            }
        } else if (message.contains("|35=3|") || message.contains("too low")) {
            complaints.accept(this + " sent " + message);
        }
    }

    /** Called with each message that the engine delivers. */
    void onReceived(final String raw) {
        final String message = raw.replace('\u0001', '|');
        final boolean isLogon = message.contains("|35=A|");
        if (isLogonInvalid ? isLogon : message.contains("too low")) {
            complaints.accept(this + " received " + message + (isLogonInvalid ? " for an invalid Logon" : ""));
        }
        logons.addAndGet(isLogon ? 1 : 0);
        blotter.apply(message);
        final String request = FixClient.field(message, 11);
        if (request != null) {
            unanswered.remove(request);
            answeredNs = System.nanoTime();
        }
    }

    boolean hasReportSince(final long timeNs) {
        return answeredNs - timeNs > 0;
    }

    /** Returns a request from before the given time that has had no response. */
    Optional<String> unansweredBefore(final long timeNs) {
        return unanswered.entrySet().stream().filter(request -> request.getValue() - timeNs <= 0)
            .map(Map.Entry::getKey).findAny();
    }

    boolean isTrader() {
        return ORDER_ENTRY.equals(session.getTargetCompID());
    }

    int id() {
        return id;
    }

    SessionID session() {
        return session;
    }

    List<Integer> ports() {
        return ports;
    }

    FixBlotter blotter() {
        return blotter;
    }

    long logons() {
        return logons.get();
    }

    long orders() {
        return orders;
    }

    @Override
    public String toString() {
        return (isTrader() ? "trader " : "drop copy ") + id;
    }
}
