package io.everbook.cli.daily;

import io.everbook.api.Balances;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.concurrent.Callable;

/** {@code everbook deposit} credits an account with a correction that has an id. */
@Command(name = "deposit",
    description = "Credit an account without a wallet service. Reports list the amount as a correction.")
public final class DepositCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "ACCOUNT", description = Lookup.ACCOUNT)
    private String account;

    @Parameters(index = "1", paramLabel = "AMOUNT", description = TransferOptions.AMOUNT)
    private String amount;

    @Parameters(index = "2", paramLabel = "ASSET", description = TransferOptions.ASSET)
    private String asset;

    @Mixin
    private TransferOptions transfer;

    public DepositCommand() {
    }

    @Override
    public Integer call() {
        return transfer.send(Integer.toString(Balances.CORRECTIONS_ACCOUNT), account, amount, asset);
    }
}
