package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.LostRecords;
import io.everbook.gateway.state.Order;
import io.everbook.gateway.transport.KeyWatch;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The subscribers of the spot or the futures user stream, by session and by account. It is used only by the gateway's
 * thread.
 */
public final class UserSubscribers {
    private final Map<Integer, Set<Recipient>> bySession = new HashMap<>();
    private final Map<Integer, Set<Recipient>> byAccount = new HashMap<>();
    private final Map<Recipient, Integer> accounts = new HashMap<>();
    private final ExchangeView exchange;
    private final KeyWatch keys;

    /** One session's stream on one connection. */
    interface Recipient {
        ApiRequest.Customer customer();

        void send(JsonObject event);

        default void send(final LostRecords loss) {
            send(OrderJsonEncoder.loss(
                Json.object("e", "reportsVoided", "E", Json.time(loss.timeNs())), loss, customer().session()));
        }
    }

    UserSubscribers(final ExchangeView exchange, final KeyWatch keys) {
        this.exchange = exchange;
        this.keys = keys;
    }

    void add(final Recipient recipient, final Consumer<KeyWatch.Cause> onAccessEnded) {
        index(recipient);
        keys.put(recipient, recipient.customer().key(), onAccessEnded);
    }

    void remove(final Recipient recipient) {
        unindex(recipient);
        keys.remove(recipient);
    }

    /** The session may have another account now. */
    void onSessionChanged(final int session) {
        for (final Recipient each : of(session)) {
            unindex(each);
            index(each);
        }
    }

    private void index(final Recipient recipient) {
        final int session = recipient.customer().session();
        final int account = exchange.view().session(session).account();
        accounts.put(recipient, account);
        bySession.computeIfAbsent(session, id -> new LinkedHashSet<>()).add(recipient);
        byAccount.computeIfAbsent(account, id -> new LinkedHashSet<>()).add(recipient);
    }

    private void unindex(final Recipient recipient) {
        final BiFunction<Integer, Set<Recipient>, Set<Recipient>> without =
            (id, all) -> all.remove(recipient) && all.isEmpty() ? null : all;
        bySession.computeIfPresent(recipient.customer().session(), without);
        byAccount.computeIfPresent(accounts.remove(recipient), without);
    }

    List<Recipient> of(final int session) {
        return List.copyOf(bySession.getOrDefault(session, Set.of()));
    }

    boolean isEmpty() {
        return accounts.isEmpty();
    }

    public boolean hasSession(final int session) {
        return bySession.containsKey(session);
    }

    /** Whether an account has a subscriber. The id 0 stands for no account. */
    public boolean hasAccount(final int account) {
        return account != 0 && byAccount.containsKey(account);
    }

    /** {@return the account in which an order trades} */
    public int accountOf(final Order order) {
        final int own = order.terms().instructions().account();
        return own > 0 ? own : exchange.view().session(order.session()).account();
    }

    /** {@return a view of the subscribers' account ids, which may include 0} */
    public Set<Integer> accounts() {
        return Collections.unmodifiableSet(byAccount.keySet());
    }

    public void sendToSession(final int session, final JsonObject event) {
        bySession.getOrDefault(session, Set.of()).forEach(each -> each.send(event));
    }

    /** Sends an event to the subscribers of all sessions of an account. */
    public void sendToAccount(final int account, final JsonObject event) {
        byAccount.getOrDefault(account, Set.of()).forEach(each -> each.send(event));
    }

    void sendToAll(final LostRecords loss) {
        accounts.keySet().forEach(each -> each.send(loss));
    }
}
