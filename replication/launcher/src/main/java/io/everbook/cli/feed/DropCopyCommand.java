package io.everbook.cli.feed;

import io.aeron.driver.MediaDriver;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.cli.support.Report;
import io.everbook.engine.Genesis;
import io.everbook.feed.DropCopyListener;
import io.everbook.feed.ReceiverState;
import io.everbook.protocol.DropCopyRefusedDecoder;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.ReportedOrderDecoder;
import io.everbook.publish.DropCopySubscriber;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.Callable;

/**
 * {@code everbook drop-copy}: a sample subscriber, which prints a firm's execution reports.
 */
@Command(
    name = "drop-copy",
    description = "Follows a firm's execution reports and prints them. Exit 1: it was refused.")
public final class DropCopyCommand implements Callable<Integer>, DropCopyListener {
    @Mixin
    private SubscriberOptions options;

    @Option(names = "--credentials", paramLabel = "PARTICIPANT:SECRET",
        description = "As whom. Other users of the machine see it; a file or the environment they don't.")
    private String credentials;

    @Mixin
    private OwnCredentials own;

    @Option(names = "--firm", paramLabel = "ID",
        description = "The participant; default: the one of the credentials, and every one, 0, for the operator's.")
    private Integer firm;

    @Option(names = "--session", paramLabel = "ID", defaultValue = "0", description = "0: every session of the firm.")
    private int session;

    @Option(names = "--account", paramLabel = "ID", defaultValue = "0", description = "0: every account.")
    private int account;

    @Option(names = "--from", paramLabel = "ID", defaultValue = "1",
        description = "The execution id to begin with; default ${DEFAULT-VALUE}.")
    private long from;

    @Mixin
    private Report report;

    private long reports;

    /**
     * Creates the command.
     */
    public DropCopyCommand() {
    }

    @Override
    public Integer call() {
        credentials = credentials == null ? own.text() : credentials;
        try (MediaDriver driver = options.driver();
             DropCopySubscriber subscriber = new DropCopySubscriber(
                 options.subscriber(driver, credentials), from, firm(), session, account, this)) {
            final IdleStrategy idle = SubscriberOptions.idleStrategy();
            final long startedNs = System.nanoTime();
            while (!options.isOver(startedNs) && !subscriber.receiver().isRefused()) {
                idle.idle(subscriber.poll());
            }
            return end(subscriber);
        }
    }

    private int firm() {
        if (firm != null) {
            return firm;
        }
        final int colon = credentials.indexOf(':');
        try {
            final int own = Integer.parseInt(credentials, 0, Math.max(0, colon), 10);
            return own == Genesis.OPERATOR_PARTICIPANT ? 0 : own;
        } catch (final NumberFormatException e) {
            throw new EverbookException("--credentials are a participant's number, a colon and the secret: 2:SECRET");
        }
    }

    private int end(final DropCopySubscriber subscriber) {
        report.field("reports", reports)
            .field("lastExecutionId", subscriber.receiver().lastExecutionId())
            .field("throughExecutionId", subscriber.receiver().throughExecutionId())
            .field("refused", subscriber.receiver().isRefused())
            .field("state", subscriber.receiver().state())
            .end();
        return subscriber.receiver().isRefused() ? ExitCode.CHECK_FAILED : ExitCode.DONE;
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder message) {
        print(message, String.valueOf(message.side()), message.leavesQuantity(), message.executedQuantity());
    }

    @Override
    public void onExecutionReport(final ExecutionReportDecoder message, final ReportedOrderDecoder order) {
        if (order == null) {
            onExecutionReport(message);
        } else {
            print(message, String.valueOf(order.side()), order.leavesQuantity(), order.executedQuantity());
        }
    }

    private void print(
        final ExecutionReportDecoder message, final String side, final long leaves, final long executed) {
        reports++;
        report.line("%d %s session %d account %s order %d instrument %d "
            + "%s price %s last %s x %d leaves %s executed %s %s",
            message.executionId(), message.execType(), message.session(), account(message), message.orderId(),
            message.instrument(), side, text(message.price()), text(message.lastPrice()), message.lastQuantity(),
            text(leaves), text(executed), message.reason());
    }

    @Override
    public void onReceiverState(final ReceiverState before, final ReceiverState now, final String why) {
        if (before == ReceiverState.STALE || now == ReceiverState.STALE) {
            report.line("%s: %s", now, why);
        }
    }

    private static String account(final ExecutionReportDecoder message) {
        final int account = message.account();
        return account == ExecutionReportDecoder.accountNullValue() ? "-" : Integer.toString(account);
    }

    private static String text(final long price) {
        return price == ExecutionReportDecoder.priceNullValue() ? "-" : Long.toString(price);
    }

    @Override
    public void onRefused(final DropCopyRefusedDecoder refusal, final long firstExecutionId) {
        report.line("refused: %s%s", refusal.result(), firstExecutionId == 0 ? ""
            : "; the journal doesn't hold that any more, but --from " + firstExecutionId + " on");
        report.field("firstExecutionId", firstExecutionId);
    }
}
