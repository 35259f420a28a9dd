package io.everbook.history.sql;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the balances at a sequence. Its cost depends on the number of balances, and not on that of postings. */
public final class Balances {
    /** Skips through an index by account and asset, which it packs into one number. */
    private static final String LAST_POSTINGS = """
        WITH RECURSIVE k (id) AS (SELECT -2147483647 * 4294967296 UNION ALL SELECT
            (SELECT account * 4294967296 + asset FROM %1$s WHERE book = 'ACCOUNT'
                AND (account, asset) >= (k.id >> 32, (k.id & 4294967295) + 1) ORDER BY account, asset LIMIT 1)
            FROM k WHERE id IS NOT NULL)
        SELECT id >> 32, id & 4294967295, (SELECT sequence || ' ' || ordinal || ' ' || balance_units FROM %1$s
            WHERE book = 'ACCOUNT' AND account = k.id >> 32 AND asset = k.id & 4294967295 AND sequence < ?
            ORDER BY sequence DESC, ordinal DESC LIMIT 1) FROM k WHERE id IS NOT NULL""";

    /** Identifies a balance. */
    public record Key(int account, int asset) {
    }

    /** The last posting of a balance. */
    public record Last(long sequence, int ordinal, long balanceUnits) {
        private Last orLater(final Last other) {
            return sequence > other.sequence || sequence == other.sequence && ordinal > other.ordinal ? this : other;
        }
    }

    private Balances() {
    }

    /** Returns each balance's last posting before a sequence, sorted by account and asset. */
    public static Map<Key, Last> before(final Sql sql, final long sequence) {
        final Map<Key, Last> found = new TreeMap<>(Comparator.comparingInt(Key::account).thenComparingInt(Key::asset));
        final List<String> sources = new ArrayList<>(Table.POSTINGS.appendedViews());
        sources.add(Table.POSTINGS.mutable());
        for (final String source : sources) {
            sql.forEach(row -> {
                if (row.getString(3) != null) {
                    final long[] last = Stream.of(row.getString(3).split(" ")).mapToLong(Long::parseLong).toArray();
                    found.merge(new Key(row.getInt(1), row.getInt(2)), new Last(last[0], (int) last[1], last[2]),
                        Last::orLater);
                }
            }, LAST_POSTINGS.formatted(source), sequence);
        }
        return found;
    }
}
