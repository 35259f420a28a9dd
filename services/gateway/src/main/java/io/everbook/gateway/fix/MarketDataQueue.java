package io.everbook.gateway.fix;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What one subscriber has yet to be sent. Snapshots and lists are encoded only when their turn comes, so they take no
 * memory while they wait. When the queue is full, its book increments are replaced by fresh snapshots. Trades and other
 * messages are never omitted. It is used by the gateway's thread.
 */
final class MarketDataQueue {
    /** In increments, of about 80 bytes each. */
    private static final int CAPACITY = 131_072;
    private static final int MESSAGE_WEIGHT = 4;
    private static final int INCREMENTS_PER_MESSAGE = 100;
    private static final int LARGE_ENTRIES = 10_000;

    private final Deque<Item> items = new ArrayDeque<>();
    private final BiConsumer<Character, String> output;
    private int weight;

    private interface Item {
        /** Null if the item belongs to no book subscription. */
        BookSubscription owner();
    }

    private record Increment(BookSubscription owner, boolean isTrade, Consumer<Body> encoder) implements Item {
    }

    private record Whole(BookSubscription owner, char type, IntSupplier entries, Supplier<String> body)
        implements Item {
    }

    /** The output receives each message's type and body. */
    MarketDataQueue(final BiConsumer<Character, String> output) {
        this.output = output;
    }

    void addMessage(final char type, final String body) {
        addList(type, 0, () -> body);
    }

    void addList(final char type, final int entries, final Supplier<String> body) {
        add(new Whole(null, type, () -> entries, body));
    }

    void addSnapshot(final BookSubscription owner) {
        owner.awaitSnapshot();
        add(new Whole(owner, 'W', owner::levels, owner::takeSnapshot));
    }

    void addIncrement(final BookSubscription owner, final boolean isTrade, final Consumer<Body> encoder) {
        add(new Increment(owner, isTrade, encoder));
    }

    private void add(final Item item) {
        items.addLast(item);
        weight += weightOf(item);
    }

    private static int weightOf(final Item item) {
        return item instanceof Increment ? 1 : MESSAGE_WEIGHT;
    }

    void discard(final Set<BookSubscription> owners) {
        removeIf(item -> item.owner() != null && owners.contains(item.owner()));
    }

    private void removeIf(final Predicate<Item> isObsolete) {
        items.removeIf(isObsolete);
        weight = items.stream().mapToInt(MarketDataQueue::weightOf).sum();
    }

    boolean isEmpty() {
        return items.isEmpty();
    }

    /** Returns false if the queue is full of items that a snapshot cannot replace. */
    boolean makeRoom() {
        if (weight > CAPACITY) {
            final Predicate<Item> isLevel = item -> item instanceof Increment increment && !increment.isTrade();
            final List<BookSubscription> owners = items.stream().filter(isLevel).map(Item::owner).distinct().toList();
            removeIf(isLevel);
            owners.forEach(this::addSnapshot);
        }
        return weight <= CAPACITY;
    }

    /** Sends one message and returns the length of its body, or 0 if none can be sent. */
    int sendNext(final boolean mayBeLarge) {
        if (items.peekFirst() instanceof Whole whole) {
            if (!mayBeLarge && whole.entries().getAsInt() > LARGE_ENTRIES) {
                return 0;
            }
            weight -= weightOf(items.removeFirst());
            return send(whole.type(), whole.body().get());
        }
        return items.isEmpty() ? 0 : sendIncrements(items.getFirst().owner());
    }

    private int sendIncrements(final BookSubscription owner) {
        final Body entries = new Body();
        int count = 0;
        while (count < INCREMENTS_PER_MESSAGE && items.peekFirst() instanceof Increment next && next.owner() == owner) {
            weight -= weightOf(items.removeFirst());
            next.encoder().accept(entries);
            count++;
        }
        final Body head = new Body().add(Tags.MD_REQ_ID, owner.id()).add(Tags.NO_MD_ENTRIES, count);
        return send('X', head + entries.toString());
    }

    private int send(final char type, final String body) {
        output.accept(type, body);
        return body.length();
    }
}
