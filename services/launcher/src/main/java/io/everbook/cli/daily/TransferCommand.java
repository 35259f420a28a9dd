package io.everbook.cli.daily;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.concurrent.Callable;

/** {@code everbook transfer} moves available money between two accounts. */
@Command(name = "transfer",
    description = "Move money between accounts, including the exchange's own: 'fees', 'suspense' and 'corrections'.")
public final class TransferCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "FROM", description = "Name or id of the account to debit.")
    private String from;

    @Parameters(index = "1", paramLabel = "TO", description = "Name or id of the account to credit.")
    private String to;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = TransferOptions.AMOUNT)
    private String amount;

    @Parameters(index = "3", paramLabel = "ASSET", description = TransferOptions.ASSET)
    private String asset;

    @Mixin
    private TransferOptions transfer;

    public TransferCommand() {
    }

    @Override
    public Integer call() {
        return transfer.send(from, to, amount, asset);
    }
}
