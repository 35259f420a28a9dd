package io.everbook.cli.daily;

import io.everbook.api.ChangePolicy;
import io.everbook.api.EverbookException;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.protocol.Reason;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.List;

/** {@code everbook extension} lists and activates the extensions of the engine. */
@Command(name = "extension", synopsisSubcommandLabel = "COMMAND",
    description = "List the engine's extensions, or activate one.")
public final class ExtensionsCommand {
    private static final String UNREPORTED = "it needs logic version 7, and every site must be running with the name in"
        + " engine.extensions";

    public ExtensionsCommand() {
    }

    @Command(name = "list", description = "List the leader's extensions as REGISTERED, ACTIVE or FAILED.")
    int list(@Mixin final QueryOptions query) {
        return query.run((lookup, report) -> {
            final ResultTable table = new ResultTable(">id", "name", "state");
            lookup.rows("extensions", "")
                .forEach(row -> table.row(row.integer("id"), row.text("name"), row.text("state")));
            table.print(report, "extensions");
        });
    }

    @Command(name = "activate",
        description = "Activate an extension or another version of it, or restart it after a failure.")
    int activate(
        @Parameters(paramLabel = "NAME", description = "A name in engine.extensions.") final String name,
        @Mixin final AdminCommandRunner runner) {
        try (Lookup lookup = new Lookup(runner.state())) {
            final List<String> names = lookup.rows("extensions", "").stream().map(Lookup::label).toList();
            if (!names.contains(name)) {
                throw new EverbookException("NAME is '" + name + "', but the leader has the extensions " + names
                    + "; add it to engine.extensions, and restart the sites one at a time");
            }
        }
        return runner.step("activate " + name, new ChangePolicy().extension(name))
            .explain(Reason.UNKNOWN_TEMPLATE, UNREPORTED).explain(Reason.LOGIC_VERSION_UNSUPPORTED, UNREPORTED)
            .explain(Reason.INVALID_FIELD, "it failed to start, or is not available: " + UNREPORTED).run();
    }
}
