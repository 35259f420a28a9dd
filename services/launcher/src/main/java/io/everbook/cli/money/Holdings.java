package io.everbook.cli.money;

import io.everbook.cli.csv.CsvFile;
import io.everbook.protocol.NameKind;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the wallets and bank accounts really hold, according to a CSV file.
 *
 * @param totals the sum of all rows per asset, in units.
 * @param entries per channel, the last entry of its log that the amounts include, if the file gives it.
 */
record Holdings(Map<Integer, BigInteger> totals, Map<Integer, Long> entries) {
    private static final List<String> COLUMNS = List.of("channel", "asset", "amount", "entry");

    static Holdings read(final Path file, final Amounts amounts, final Set<Integer> channels) {
        final Holdings holdings = new Holdings(new TreeMap<>(), new TreeMap<>());
        CsvFile.read(file, COLUMNS, COLUMNS.size() - 1, row -> {
            row.requireAligned("amount");
            final int channel = row.index("channel");
            final int asset = amounts.names().find(NameKind.ASSET, row.text("asset"))
                .orElseGet(() -> row.text("asset").matches("(?s).*\\p{L}.*") ? 0 : row.index("asset"));
            if (channel != 0 && !channels.contains(channel)) {
                throw row.unexpected("channel", "0 or one of the channels " + channels);
            }
            if (asset <= 0) {
                throw row.unexpected("asset", "a known name or an id above 0");
            }
            if (row.has("entry")) {
                final long entry = row.number("entry");
                if (channel == 0 && entry != 0) {
                    throw row.unexpected("entry", "an empty cell, because channel 0 has no log");
                }
                if (entry < 0 || holdings.entries.computeIfAbsent(channel, any -> entry) != entry) {
                    throw row.unexpected("entry", "the same number, at least 0, in all rows of channel " + channel);
                }
            }
            return holdings.totals.merge(asset, row.units("amount", amounts.decimals(asset)), BigInteger::add);
        });
        return holdings;
    }
}
