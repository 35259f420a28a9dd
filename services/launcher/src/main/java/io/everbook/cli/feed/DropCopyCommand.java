package io.everbook.cli.feed;

import io.aeron.driver.MediaDriver;
import io.everbook.api.Bytes32;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.cli.support.Report;
import io.everbook.engine.Genesis;
import io.everbook.feed.DropCopyBalanceListener;
import io.everbook.feed.DropCopyExtensionListener;
import io.everbook.feed.ReceiverState;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.PerpetualEvents;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.DropCopyRefusedDecoder;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.ReportedOrderDecoder;
import io.everbook.publish.DropCopySubscriber;
import io.everbook.publish.SubscriberConfig;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** {@code everbook drop-copy} is a sample subscriber that prints a firm's execution reports and balance changes. */
@Command(
    name = "drop-copy",
    description = "Subscribe to a firm's execution reports and balance changes, and print them. Exits with 1 if the"
        + " subscription is refused.")
public final class DropCopyCommand implements Callable<Integer>, DropCopyBalanceListener, DropCopyExtensionListener {
    @Mixin
    private SubscriberOptions options;

    @Option(names = "--credentials", paramLabel = "PARTICIPANT:SECRET",
        description = "Credentials. They are visible in the process list, so prefer --credentials-file.")
    private String credentials;

    @Mixin
    private OwnCredentials own;

    @Option(names = "--firm", paramLabel = "NAME|ID",
        description = "Participant whose reports to print, or 0 for all (default: the participant of the credentials;"
            + " all for the operator).")
    private String firm;

    @Option(names = "--session", paramLabel = "ID", defaultValue = "0",
        description = "Print only this session's reports (default: 0, all sessions).")
    private int session;

    @Option(names = "--account", paramLabel = "NAME|ID", defaultValue = "0",
        description = "Print only this account's reports (default: 0, all accounts).")
    private String account;

    @Option(names = "--from", paramLabel = "ID", defaultValue = "1",
        description = "First execution id to print (default: ${DEFAULT-VALUE}).")
    private long from;

    @Mixin
    private Report report;

    private PublicNames names;
    private long reports;
    private long balanceChanges;
    private long extensionEvents;

    public DropCopyCommand() {
    }

    @Override
    public Integer call() {
        credentials = credentials == null ? own.text() : credentials;
        final int firmId = firm();
        final int accountId = options.id("--account", "account", account, credentials);
        try (MediaDriver driver = options.driver();
             PublicNames feed = new PublicNames(options.subscriber(driver, ""), options.partition())) {
            names = feed;
            names.join();
            return follow(options.subscriber(driver, credentials), firmId, accountId);
        }
    }

    private int follow(final SubscriberConfig config, final int firmId, final int accountId) {
        try (DropCopySubscriber subscriber = new DropCopySubscriber(config, from, firmId, session, accountId, this)) {
            final IdleStrategy idle = SubscriberOptions.idleStrategy();
            final long startedNs = System.nanoTime();
            while (!options.isOver(startedNs) && !subscriber.receiver().isRefused()) {
                idle.idle(names.poll() + subscriber.poll());
            }
            return end(subscriber);
        }
    }

    private int firm() {
        if (firm != null) {
            return options.id("--firm", "participant", firm, credentials);
        }
        final int colon = credentials.indexOf(':');
        try {
            final int own = Integer.parseInt(credentials, 0, Math.max(0, colon), 10);
            return own == Genesis.OPERATOR_PARTICIPANT ? 0 : own;
        } catch (final NumberFormatException e) {
            throw new EverbookException("--credentials must have the form PARTICIPANT:SECRET, such as 2:SECRET");
        }
    }

    private int end(final DropCopySubscriber subscriber) {
        report.field("reports", reports)
            .field("balanceChanges", balanceChanges)
            .field("extensionEvents", extensionEvents)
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
        final PublicNames.Format format = names.instrument(message.instrument());
        reports++;
        report.line("%d %s session %d account %s order %d instrument %s "
            + "%s price %s last %s x %s leaves %s executed %s %s",
            message.executionId(), message.execType(), message.session(), account(message), message.orderId(),
            format.label(), side, format.price(message.price()), format.price(message.lastPrice()),
            format.quantity(message.lastQuantity()), format.quantity(leaves), format.quantity(executed),
            message.reason());
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        final Bytes32 reference = Bytes32.read(event::reference);
        final PublicNames.Format asset = names.asset(event.asset());
        balanceChanges++;
        report.line("%d %s account %d asset %s amount %s available %s reserved %s held %s reference %s",
            event.header().executionId(), event.change(), event.account(), asset.label(),
            asset.quantity(event.amount()), asset.quantity(event.available()), asset.quantity(event.reserved()),
            asset.quantity(event.held()), Bytes32.ZERO.equals(reference) ? "-" : reference);
    }

    @Override
    public void onExtensionEvent(final ExtensionEventDecoder event) {
        final PerpetualEvent perpetual = PerpetualEvents.decode(event);
        extensionEvents++;
        if (perpetual != null) {
            report.line("%d %s", event.header().executionId(), perpetual);
        } else {
            report.line("%d extension %d event %d account %d instrument %d values %s", event.header().executionId(),
                event.extension(), event.eventType(), event.account(), event.instrument(),
                IntStream.range(0, ExtensionEventDecoder.valuesLength()).mapToObj(event::values).toList());
        }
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

    @Override
    public void onRefused(final DropCopyRefusedDecoder refusal, final long firstExecutionId) {
        report.line("refused: %s%s", refusal.result(), firstExecutionId == 0 ? ""
            : "; the journal no longer holds that execution; use --from " + firstExecutionId + " or later");
        report.field("firstExecutionId", firstExecutionId);
    }
}
