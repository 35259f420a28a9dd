package io.everbook.client.query;

import io.everbook.api.ClientOrderId;
import io.everbook.api.DecimalStep;
import io.everbook.api.EverbookException;
import io.everbook.api.Queries;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Implements {@link Queries} on pages of rows, whether the engine is in this process or remote. Thread safe. */
public abstract class PagedQueries implements Queries {
    /** The encoded rows of a page, and the cursor of the next page, which is 0 after the last. */
    public record Page(byte[] rows, long next) {
    }

    protected PagedQueries() {
    }

    /** Reads one page without blocking. The query is the name of the method, and the first cursor is 0. */
    protected abstract CompletableFuture<Page> page(String query, String argument, long cursor);

    @Override
    public final CompletableFuture<Instrument> instrument(final String symbol) {
        return rows("instrument", Objects.requireNonNull(symbol, "symbol")).thenApply(rows -> rows.stream().findFirst()
            .map(PagedQueries::toInstrument)
            .orElseThrow(() -> new EverbookException("there is no instrument " + symbol)));
    }

    @Override
    public final CompletableFuture<List<Instrument>> instruments() {
        return rows("instruments", "").thenApply(rows -> rows.stream().map(PagedQueries::toInstrument).toList());
    }

    @Override
    public final CompletableFuture<Depth> depth(final int instrument, final int levels) {
        return rows("depth", instrument + " " + levels)
            .thenApply(rows -> new Depth(levels(rows, Side.BUY), levels(rows, Side.SELL)));
    }

    /** An asset that an account acquires between two pages moves the later ones, so one of them can come twice. */
    @Override
    public final CompletableFuture<List<Balance>> balances(final int account) {
        return rows("balances", Integer.toString(account)).thenApply(rows -> {
            final Map<Integer, Balance> byAsset = new TreeMap<>();
            rows.forEach(row -> byAsset.put(row.integer("id"), toBalance(row)));
            return List.copyOf(byAsset.values());
        });
    }

    @Override
    public final CompletableFuture<List<Order>> orders(final int account) {
        return rows("orders", Integer.toString(account)).thenApply(rows ->
            rows.stream().map(PagedQueries::toOrder).sorted(Comparator.comparingLong(Order::orderId)).toList());
    }

    @Override
    public final CompletableFuture<Optional<Order>> order(final long orderId) {
        return rows("order", Long.toString(orderId))
            .thenApply(rows -> rows.stream().findFirst().map(PagedQueries::toOrder));
    }

    /** Chaining the pages with thenCompose would complete them recursively, so they all complete one future. */
    private CompletableFuture<List<Row>> rows(final String query, final String argument) {
        final CompletableFuture<Page> first = page(query, argument, 0);
        final CompletableFuture<List<Row>> result = first.newIncompleteFuture();
        collect(query, argument, first, new ArrayList<>(), result);
        return result;
    }

    private void collect(
        final String query, final String argument, final CompletableFuture<Page> requested, final List<Row> rows,
        final CompletableFuture<List<Row>> result) {
        requested.thenAccept(page -> {
            rows.addAll(Row.parse(page.rows()));
            if (page.next() == 0) {
                result.complete(rows);
            } else {
                collect(query, argument, page(query, argument, page.next()), rows, result);
            }
        }).exceptionally(failure -> {
            result.completeExceptionally(failure);
            return null;
        });
    }

    private static List<Level> levels(final List<Row> rows, final Side side) {
        return rows.stream().filter(row -> row.text("side").equals(side.name()))
            .map(row -> new Level(row.number("price"), row.number("quantity"))).toList();
    }

    private static Instrument toInstrument(final Row row) {
        return new Instrument(row.integer("id"), name(row), InstrumentState.valueOf(row.text("state")),
            DecimalStep.of(row.number("tick"), row.integer("priceDecimals")),
            DecimalStep.of(row.number("lot"), row.integer("quantityDecimals")),
            row.integer("base"), row.integer("quote"));
    }

    private static Balance toBalance(final Row row) {
        return new Balance(row.integer("id"), name(row), DecimalStep.of(1, Math.max(0, row.integer("decimals"))),
            row.number("balance"), row.number("available"));
    }

    private static Order toOrder(final Row row) {
        return new Order(row.number("id"), ClientOrderId.parse(row.text("clientId")), row.integer("session"),
            row.integer("account"), row.integer("instrument"), Side.valueOf(row.text("side")),
            OrderType.valueOf(row.text("type")), TimeInForce.valueOf(row.text("timeInForce")), row.number("price"),
            row.number("stopPrice"), row.number("quantity"), row.number("open"));
    }

    private static String name(final Row row) {
        return Objects.requireNonNullElse(row.text("name"), row.text("id"));
    }
}
