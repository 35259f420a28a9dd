package io.everbook.examples;

import io.everbook.api.AdjustBalance;
import io.everbook.api.CancelOrder;
import io.everbook.api.ClientOrderId;
import io.everbook.api.CommandOutcome;
import io.everbook.api.NewOrder;
import io.everbook.api.Queries;
import io.everbook.api.Trade;
import io.everbook.api.TradeStore;
import io.everbook.exchange.Exchange;
import io.everbook.protocol.Side;
import io.everbook.venue.VenueFile;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * A small exchange that stores its fills in SQLite. {@link WebServer} is its HTTP layer. Its properties file alone
 * decides whether it runs by itself, with a standby or on three members. Each customer has an account and a session
 * with the same id.
 */
public final class WebExchange implements TradeStore, AutoCloseable {
    private final Connection database;
    private final Exchange exchange;

    /** Opens the database and the exchange. The instance that becomes active applies the venue file. */
    public WebExchange(Path properties, Path venue, Path sqlite) throws SQLException {
        database = DriverManager.getConnection("jdbc:sqlite:" + sqlite + "?journal_mode=WAL&busy_timeout=10000");
        update("CREATE TABLE IF NOT EXISTS position (id INTEGER PRIMARY KEY, value TEXT)");
        update("INSERT OR IGNORE INTO position VALUES (1, '')");
        update("CREATE TABLE IF NOT EXISTS fills (sequence, instrument, trade, side, account, client_order_id, price,"
            + " quantity, fee, fee_asset)");
        exchange = Exchange.builder().load(properties)
            .onActive(active -> active.venue().apply(VenueFile.read(venue)))
            .open();
        exchange.follow("fills", this);
    }

    /** Returns whether this instance takes orders, which a load balancer asks. */
    public boolean isActive() {
        return exchange.isActive();
    }

    /** Credits an account with play money. Real deposits come through a wallet service. */
    public String deposit(int account, int asset, long units) {
        return exchange.submit(1, new AdjustBalance().account(account).asset(asset).deposit(units)).join()
            .reason().name();
    }

    /** Places a limit order. A request with an id that was used before does not trade again. */
    public String place(int account, String id, String symbol, Side side, String quantity, String price) {
        Queries.Instrument pair = exchange.instrument(symbol).join();
        CommandOutcome outcome = exchange.submit(account, new NewOrder().instrument(pair.id()).clientOrderId(id)
            .side(side).quantity(pair.quantityStep().parse(quantity)).limit(pair.priceStep().parse(price))).join();
        return outcome.isAccepted() ? "ACCEPTED executed " + pair.quantityStep().format(outcome.executedQuantity())
            : outcome.reason().name();
    }

    /** Cancels an order. */
    public String cancel(int account, String id, String symbol) {
        CancelOrder cancel = new CancelOrder().instrument(exchange.instrument(symbol).join().id()).clientOrderId(id);
        CommandOutcome outcome = exchange.submit(account, cancel).join();
        return outcome.isAccepted() ? "CANCELLED" : outcome.reason().name();
    }

    /** Lists an account's open orders in an instrument. */
    public List<String> orders(int account, String symbol) {
        Queries.Instrument pair = exchange.instrument(symbol).join();
        return exchange.orders(account).join().stream().filter(order -> order.instrument() == pair.id())
            .map(order -> ClientOrderId.text(order.clientOrderId()) + " " + order.side() + " "
                + text(pair, order.leavesQuantity(), order.price())).toList();
    }

    /** Lists an account's available balances. */
    public List<String> balances(int account) {
        return exchange.balances(account).join().stream()
            .map(balance -> balance.name() + " " + balance.step().format(balance.available())).toList();
    }

    /** Lists the best bids or offers. */
    public List<String> depth(String symbol, Side side) {
        Queries.Instrument pair = exchange.instrument(symbol).join();
        Queries.Depth depth = exchange.depth(pair.id(), 20).join();
        return (side == Side.BUY ? depth.bids() : depth.asks()).stream()
            .map(level -> text(pair, level.quantity(), level.price())).toList();
    }

    private static String text(Queries.Instrument pair, long quantity, long price) {
        return pair.quantityStep().format(quantity) + " at " + pair.priceStep().format(price);
    }

    @Override
    public String position() throws SQLException {
        try (PreparedStatement query = database.prepareStatement("SELECT value FROM position");
            ResultSet row = query.executeQuery()) {
            return row.next() ? row.getString(1) : "";
        }
    }

    @Override
    public boolean store(Batch batch) throws SQLException {
        database.setAutoCommit(false);
        try {
            if (update("UPDATE position SET value = ? WHERE value = ?", batch.to(), batch.from()) == 0) {
                return false;
            }
            if (batch.voidsRecords()) {
                update("DELETE FROM fills WHERE sequence > ?", batch.lastKept());
            }
            for (Trade trade : batch.trades()) {
                insert(trade, Side.BUY, trade.buyer());
                insert(trade, Side.SELL, trade.seller());
            }
            database.commit();
            return true;
        } finally {
            database.rollback();
            database.setAutoCommit(true);
        }
    }

    private void insert(Trade trade, Side side, Trade.Fill fill) throws SQLException {
        update("INSERT INTO fills VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", trade.sequence(), trade.instrument(),
            trade.tradeId(), side, fill.account(), ClientOrderId.text(fill.clientOrderId()), trade.price(),
            trade.quantity(), fill.fee(), fill.feeAsset());
    }

    private int update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }

    @Override
    public void close() throws SQLException {
        try (database) {
            exchange.close();
        }
    }
}
