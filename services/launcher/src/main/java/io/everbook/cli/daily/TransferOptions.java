package io.everbook.cli.daily;

import io.everbook.api.ClientOrderId;
import io.everbook.api.EverbookException;
import io.everbook.api.Transfer;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.UUID;

/** A mixin that sends a transfer under the id that makes a repeat harmless. */
final class TransferOptions {
    static final String AMOUNT = "Decimal amount, such as 1000.50.";
    static final String ASSET = "Name or id of the asset.";

    @Option(names = "--id", paramLabel = "TEXT", required = true,
        description = "Unique id, such as a ticket number: up to 16 ASCII characters, or a UUID. Repeating the command"
            + " with the same id books nothing more.")
    private String id;

    @Mixin
    private AdminCommandRunner runner;

    int send(final String from, final String to, final String amount, final String assetName) {
        final UUID requestId = requestId();
        try (Lookup lookup = new Lookup(runner.state())) {
            final Row debited = lookup.anyAccount(from);
            final Row credited = lookup.anyAccount(to);
            final Row asset = lookup.find("asset", assetName);
            final int decimals = lookup.decimals(asset).orElseThrow(() -> new EverbookException(
                "the asset " + assetName + " is neither defined nor traded, so its decimals are unknown"));
            final long units = DecimalText.parse("AMOUNT", amount, decimals);
            if (units <= 0) {
                throw new EverbookException("AMOUNT is " + amount + "; expected more than 0");
            }
            if (debited.integer("id") == credited.integer("id")) {
                throw new EverbookException("both accounts are " + to + "; expected two different accounts");
            }
            runner.step(DecimalText.format(units, decimals) + (asset.text("name") == null ? " of asset " : " ")
                + Lookup.label(asset) + " from " + Lookup.label(debited) + " to " + Lookup.label(credited),
                new Transfer().requestId(requestId).fromAccount(debited.integer("id")).toAccount(credited.integer("id"))
                    .asset(asset.integer("id")).amount(units));
        }
        return runner.run();
    }

    private UUID requestId() {
        if (id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            return UUID.fromString(id);
        }
        if (!id.matches("[!-~]{1,16}")) {
            throw new EverbookException("--id is '" + id + "'; expected 1 to 16 ASCII characters without spaces, or a"
                + " UUID");
        }
        return ClientOrderId.parse(id);
    }
}
