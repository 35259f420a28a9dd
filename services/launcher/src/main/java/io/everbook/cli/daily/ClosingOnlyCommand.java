package io.everbook.cli.daily;

import io.everbook.api.ChangeSetting;
import io.everbook.api.EverbookException;
import io.everbook.cli.admin.AdminCommandRunner;
import io.everbook.client.query.Row;
import io.everbook.protocol.SettingKey;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code everbook closing-only} lets an instrument or an account only close positions, or ends that state. */
@Command(name = "closing-only",
    description = "Admit only closing orders in an instrument or for an account, and cancel its other resting orders.")
public final class ClosingOnlyCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "on|off|exempt",
        description = "'exempt' lets an account, such as a market maker, trade in instruments that are closing-only.")
    private Setting setting;

    @Option(names = "--instrument", paramLabel = "INSTRUMENT", description = Lookup.INSTRUMENT)
    private String instrument;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = Lookup.ACCOUNT)
    private String account;

    @Mixin
    private AdminCommandRunner runner;

    /** In the order of the setting's values. */
    private enum Setting {
        OFF, ON, EXEMPT;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public ClosingOnlyCommand() {
    }

    /** A site of an earlier release does not report the state. */
    static String stateOf(final Row row) {
        return Setting.values()[row.text("closingOnly") == null ? 0 : row.integer("closingOnly")].word();
    }

    @Override
    public Integer call() {
        if (instrument == null == (account == null)) {
            throw new EverbookException("give either --instrument or --account");
        }
        if (setting == Setting.EXEMPT && account == null) {
            throw new EverbookException("only an account can be exempt; give --account");
        }
        try (Lookup lookup = new Lookup(runner.state())) {
            final Row found = account == null ? lookup.find("instrument", instrument) : lookup.find("account", account);
            final ChangeSetting change = new ChangeSetting().key(SettingKey.CLOSING_ONLY).value(setting.ordinal());
            runner.step("closing-only " + setting.word() + " for "
                    + (account == null ? "" : "account ") + Lookup.label(found),
                account == null ? change.instrument(found.integer("id")) : change.account(found.integer("id")));
        }
        return runner.run();
    }
}
