package io.everbook.history.write;

import io.everbook.engine.VenueView;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.InternalAccounts;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.NameKind;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Records names, the decimals of assets and the assets of instruments whenever they differ from the stored ones. An
 * object that loses its name keeps it here, because old rows still refer to it.
 */
final class NameRows {
    private static final Description NONE = new Description(null, null, null, null);

    private final Map<Key, Description> stored = new HashMap<>();
    private final Map<Key, Description> changed = new LinkedHashMap<>();
    private final ExchangeView exchange;

    private record Key(NameKind kind, int id) {
    }

    private record Description(String name, Integer decimals, Integer baseAsset, Integer quoteAsset) {
    }

    NameRows(final Sql sql, final ExchangeView exchange) {
        this.exchange = exchange;
        sql.list(row -> Map.entry(new Key(NameKind.valueOf(row.getString("kind")), row.getInt("id")),
            new Description(row.getString("name"), (Integer) row.getObject("decimals"),
                (Integer) row.getObject("base_asset"), (Integer) row.getObject("quote_asset"))), "SELECT * FROM names")
            .forEach(entry -> stored.put(entry.getKey(), entry.getValue()));
    }

    /** Returns 0 if the instrument has no assets. */
    int assetOf(final int instrument, final boolean isBase) {
        final Description known = current(new Key(NameKind.INSTRUMENT, instrument));
        return Objects.requireNonNullElse(isBase ? known.baseAsset() : known.quoteAsset(), 0);
    }

    void refreshAll() {
        exchange.view().instruments().forEach(listing -> instrument(listing.id()));
        refreshAssets();
        for (final NameKind kind : EnumSet.complementOf(EnumSet.of(NameKind.NULL_VAL))) {
            exchange.view().named(kind).forEach(id -> refresh(kind, id));
        }
    }

    void refreshAssets() {
        Arrays.stream(exchange.engine().money().assets()).forEach(id -> refresh(NameKind.ASSET, id));
    }

    void refresh(final NameKind kind, final int id) {
        switch (kind) {
            case INSTRUMENT -> instrument(id);
            case ASSET -> asset(id, "", 0);
            default -> {
                final Key key = new Key(kind, id);
                changed.put(key, new Description(name(key, ""), null, null, null));
            }
        }
    }

    /** Gives every asset that has postings a row, so that joins lose none of them. */
    void requireAsset(final int id) {
        if (!stored.containsKey(new Key(NameKind.ASSET, id))) {
            refresh(NameKind.ASSET, id);
        }
    }

    /** Names an account if it is an extension's. */
    void requireInternalAccount(final int id) {
        final String name = InternalAccounts.name(id);
        if (name != null) {
            changed.put(new Key(NameKind.ACCOUNT, id), new Description(name, null, null, null));
        }
    }

    private void instrument(final int id) {
        final VenueView.Listing listing = exchange.view().instrument(id);
        if (listing != null) {
            final Key key = new Key(NameKind.INSTRUMENT, id);
            final Symbol symbol = exchange.symbols().of(id);
            changed.put(key, new Description(
                symbol.isNamed() ? symbol.name() : name(key, ""), null, listing.base().id(), listing.quote().id()));
            asset(listing.base().id(), symbol.base(), symbol.baseUnits().places());
            asset(listing.quote().id(), symbol.quote(), symbol.quoteUnits().places());
        }
    }

    private void asset(final int id, final String nameInSymbol, final int decimalsInSymbol) {
        if (id != 0) {
            final Key key = new Key(NameKind.ASSET, id);
            final int defined = exchange.engine().money().decimals(id);
            final int decimals = defined >= 0 ? defined
                : decimalsInSymbol > 0 ? decimalsInSymbol : Objects.requireNonNullElse(current(key).decimals(), 0);
            changed.put(key, new Description(name(key, nameInSymbol), decimals, null, null));
        }
    }

    private String name(final Key key, final String otherwise) {
        return Stream.of(exchange.view().name(key.kind(), key.id()), current(key).name(), otherwise)
            .filter(name -> name != null && !name.isEmpty()).findFirst().orElse(null);
    }

    private Description current(final Key key) {
        return changed.getOrDefault(key, stored.getOrDefault(key, NONE));
    }

    /** Adds the changes of the current record to the batch. */
    void flush(final RowBatch batch) {
        changed.forEach((key, now) -> {
            if (!now.equals(stored.put(key, now))) {
                batch.add(Table.NAME_CHANGES, batch.sequence(), batch.timeNs(), key.kind().name(), key.id(), now.name(),
                    now.decimals(), now.baseAsset(), now.quoteAsset());
            }
        });
        changed.clear();
    }
}
