package io.everbook.cli.daily;

import io.everbook.api.Balances;
import io.everbook.api.EverbookException;
import io.everbook.client.query.Row;
import io.everbook.gateway.state.InternalAccounts;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.site.query.StateClient;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Resolves names, ids and decimals against the leader's state, for the duration of one command. */
final class Lookup implements AutoCloseable {
    static final String INSTRUMENT = "Symbol or id of the instrument.";
    static final String ACCOUNT = "Name or id of the account.";
    private static final Map<String, Integer> INTERNAL = Map.of("fees", Balances.FEE_ACCOUNT,
        "suspense", Balances.SUSPENSE_ACCOUNT, "corrections", Balances.CORRECTIONS_ACCOUNT,
        InternalAccounts.name(Perpetuals.FUND_ACCOUNT), Perpetuals.FUND_ACCOUNT);

    private final Map<List<String>, List<Row>> known = new HashMap<>();
    private final StateClient state;

    Lookup(final StateClient state) {
        this.state = state;
    }

    StateClient state() {
        return state;
    }

    List<Row> rows(final String topic, final Object argument) {
        return known.computeIfAbsent(List.of(topic, argument.toString()), key -> state.rows(topic, key.get(1)));
    }

    /** Finds an instrument, an asset, a participant, a session or an account. */
    Row find(final String kind, final String nameOrId) {
        return rows(kind, nameOrId).stream().findFirst().orElseThrow(() -> new EverbookException(
            "there is no " + kind + " with the name or id '" + nameOrId + "'"));
    }

    /** Writes an id so that no symbol of digits can take its place. */
    static String id(final Object id) {
        return "+" + id;
    }

    /** Also finds the exchange's own accounts. Their words must not silently select a customer's account. */
    Row anyAccount(final String nameOrId) {
        for (final Map.Entry<String, Integer> internal : INTERNAL.entrySet()) {
            final String id = internal.getValue().toString();
            if (internal.getKey().equalsIgnoreCase(nameOrId) || id.equals(nameOrId)) {
                if (!rows("account", nameOrId).isEmpty()) {
                    throw new EverbookException("'" + nameOrId + "' is ambiguous; use the id " + id + " for the"
                        + " exchange's own account, or " + find("account", nameOrId).text("id"));
                }
                return new Row(Map.of("id", id, "name", internal.getKey()));
            }
        }
        // The accounts of other extensions have no names.
        return nameOrId.matches("-[1-9]\\d{2,6}") ? new Row(Map.of("id", nameOrId)) : find("account", nameOrId);
    }

    /** An asset that is not defined has the decimals that its instruments give it, and none without an instrument. */
    Optional<Integer> decimals(final Row asset) {
        return asset.integer("decimals") >= 0 ? Optional.of(asset.integer("decimals"))
            : rows("instruments", "").stream().flatMap(instrument -> Stream.of("base", "quote")
                .filter(leg -> instrument.integer(leg) == asset.integer("id"))
                .map(leg -> instrument.integer(leg + "Decimals"))).max(Integer::compare);
    }

    /** Returns the name, or else the id. */
    static String label(final Row row) {
        return row.fields().getOrDefault("name", row.text("id"));
    }

    @Override
    public void close() {
        state.close();
    }
}
