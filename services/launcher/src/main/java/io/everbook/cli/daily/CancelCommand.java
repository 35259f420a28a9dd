package io.everbook.cli.daily;

import io.everbook.cli.admin.AdminCommandRunner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.concurrent.Callable;

/** {@code everbook cancel} cancels a customer's orders, with a mass cancel for each session that has any. */
@Command(name = "cancel",
    description = "Cancel the open orders of a participant, a session or an account. New orders are still accepted.")
public final class CancelCommand implements Callable<Integer> {
    @Mixin
    private OrderFilter filter;

    @Mixin
    private AdminCommandRunner runner;

    public CancelCommand() {
    }

    @Override
    public Integer call() {
        try (Lookup lookup = new Lookup(runner.state())) {
            lookup.rows("order-sessions", filter.argument(lookup)).stream().map(row -> row.integer("session")).sorted()
                .forEach(session -> runner.step("cancel orders of session " + session, filter.cancel(lookup, session)));
        }
        runner.report().field("cancelled", 0);
        return runner.run();
    }
}
