package io.everbook.cli.daily;

import io.everbook.api.ChangeAccount;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.concurrent.Callable;

/** {@code everbook kill-switch} disables or enables an account. */
@Command(name = "kill-switch",
    description = "Cancel an account's orders and block its new orders and withdrawals, or lift that block.")
public final class KillSwitchCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "on|off", description = "'on' blocks the account, and 'off' enables it.")
    private Setting setting;

    @Parameters(index = "1", paramLabel = "ACCOUNT", description = Lookup.ACCOUNT)
    private String account;

    @Mixin
    private AdminCommandRunner runner;

    private enum Setting { ON, OFF }

    public KillSwitchCommand() {
    }

    @Override
    public Integer call() {
        try (Lookup lookup = new Lookup(runner.state())) {
            final Row found = lookup.find("account", account);
            runner.step((setting == Setting.ON ? "disable" : "enable") + " account " + Lookup.label(found),
                new ChangeAccount().account(found.integer("id")).enabled(setting == Setting.OFF));
        }
        return runner.run();
    }
}
