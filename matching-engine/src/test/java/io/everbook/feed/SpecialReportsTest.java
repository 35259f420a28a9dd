package io.everbook.feed;

import io.everbook.api.BustTrade;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.SetFees;
import io.everbook.embedded.JournaledEngine;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * DRP-1: what execution reports tell of special orders, accounts, fees and busts.
 */
class SpecialReportsTest {
    private static final int TRADER = 11;
    private static final int OTHER = 13;
    private static final int ACCOUNT = 500;

    @TempDir
    Path directory;

    private final List<String> reports = new ArrayList<>();
    private final NewSpecialOrder special = new NewSpecialOrder();
    private JournaledEngine engine;
    private JournalReader reader;
    private DropCopyReceiver receiver;
    private DropCopyPublisher publisher;
    private long orders;

    @BeforeEach
    void open() {
        engine = new JournaledEngine(directory.resolve("journal"));
        reader = engine.reader();
        publisher = new DropCopyPublisher(reader, (buffer, offset, length) ->
            receiver.onMessage(buffer, offset, length, 0));
    }

    @AfterEach
    void close() {
        reader.close();
        engine.close();
    }

    @Test
    void shouldReportStopsWithoutSayingWhoElectedThem() {
        submit(TRADER, special.reset().side(Side.SELL).stopLimit(100, 98).quantity(4));
        submit(OTHER, new NewOrder().limit(100).quantity(1));
        submit(OTHER, new NewOrder().side(Side.SELL).limit(100).quantity(1));

        assertThat(told(TRADER, 0)).containsExactly("NEW 4 98 by 11", "TRIGGERED at 100 by 0");
    }

    @Test
    void shouldReportPreventedMatches() {
        submit(TRADER, new NewOrder().limit(100).quantity(5));
        submit(TRADER, special.reset().side(Side.SELL).limit(100).quantity(2)
            .selfTradePrevention(SelfTradePrevention.DECREMENT));

        assertThat(told(TRADER, 0)).containsExactly("NEW 5 100 by 11", "NEW 2 100 by 11",
            "PREVENTED 2 at 100 left 0 TAKER by 11", "PREVENTED 2 at 100 left 3 MAKER by 11");
    }

    @Test
    void shouldSayWhetherAnOperatorOrTimeEndedAnOrder() {
        submit(TRADER, new NewOrder().limit(100).quantity(5).timeInForce(TimeInForce.DAY));
        submit(TRADER, special.reset().limit(99).quantity(5).goodTill(1_700_000_000_000_500_000L));
        engine.passTime(1_000_000);
        submit(TRADER, new NewOrder().limit(98).quantity(1));
        submit(Genesis.OPERATOR_SESSION, new ChangeInstrumentState().state(InstrumentState.CLOSED));

        assertThat(told(TRADER, 0)).endsWith("EXPIRED 5 GOOD_TILL_DATE by 0", "NEW 1 98 by 11",
            "EXPIRED 5 DAY_END by 1");
    }

    @Test
    void shouldReportFeesBustsAndAccountsAndOfOneAccountAlone() {
        defineAccounts();
        operate(new SetFees().rates(0, 40_000));
        submit(OTHER, new NewOrder().side(Side.SELL).limit(90).quantity(11));
        submit(TRADER, new NewOrder().limit(90).quantity(9).account(ACCOUNT));
        submit(TRADER, new NewOrder().limit(90).quantity(2).account(ACCOUNT + 1));
        operate(new BustTrade().correct(1, 91));
        operate(new BustTrade().bust(1));

        final List<String> ofAccount = told(TRADER, ACCOUNT);
        assertThat(ofAccount).containsExactly("NEW 9 90 by 11 for 500", "TRADE 9 at 90 by 0 for 500",
            "SETTLED fee 33 of 4 in 1 by 0 for 500", "CORRECTED 9 at 91 by 1 for 500", "BUSTED 9 at 91 by 1 for 500");
        assertThat(told(TRADER, 0)).hasSize(8).containsAll(ofAccount);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLearnAccountsAgainWhereItGoesBackToOrdersThatEndedLongAgo() {
        defineAccounts();
        submit(TRADER, new NewOrder().limit(90).quantity(9).account(ACCOUNT).timeInForce(TimeInForce.IOC));
        for (int i = 0; i < 1 << 16; i++) {
            submit(OTHER, new NewOrder().limit(90).quantity(9).timeInForce(TimeInForce.IOC));
        }
        final List<String> first = told(TRADER, ACCOUNT);
        assertThat(first).containsExactly("NEW 9 90 by 11 for 500", "EXPIRED 9 IMMEDIATE_OR_CANCEL by 11 for 500");

        assertThat(told(TRADER, ACCOUNT)).isEqualTo(first);
    }

    @Test
    void shouldReportAReplacementAsTheOwnersAndAPegsMovesAsNobodys() {
        submit(TRADER, new NewOrder().limit(100).quantity(1));
        submit(TRADER, special.reset().pegged(PegPrice.PRIMARY, 0).following().quantity(4));
        submit(TRADER, new CancelReplace().origClientOrderId(0, 1).with(special.clientOrderId(0, 9).limit(101)));
        operate(new ChangeInstrumentTerms().tickFrom(0, 5));

        assertThat(told(TRADER, 0)).endsWith("CANCELLED 1 REPLACED by 11", "NEW 4 101 by 11", "AMENDED 4 101 by 0",
            "CANCELLED 4 INSTRUMENT_CHANGED by 1", "CANCELLED 4 INSTRUMENT_CHANGED by 1");
    }

    private void defineAccounts() {
        operate(new DefineAccount().account(ACCOUNT).participant(2));
        operate(new DefineAccount().account(ACCOUNT + 1).participant(2));
        operate(new ChangeInstrumentRules().assets(3, 4));
    }

    private void operate(final Command<?> command) {
        submit(Genesis.OPERATOR_SESSION, command);
    }

    private List<String> told(final int session, final int account) {
        reports.clear();
        receiver = new DropCopyReceiver(1, 0, session, account, 1, Long.MAX_VALUE, report -> reports.add(line(report)),
            (buffer, offset, length) -> assertThat(publisher.onRequest(buffer, offset, length, 0)).isTrue());
        receiver.poll(0);
        publisher.poll(Integer.MAX_VALUE);
        return List.copyOf(reports);
    }

    private static String line(final ExecutionReportDecoder report) {
        final String what = switch (report.execType()) {
            case NEW, AMENDED -> report.quantity() + " " + report.price();
            case TRIGGERED -> "at " + report.lastPrice();
            case PREVENTED -> report.lastQuantity() + " at " + report.lastPrice() + " left " + report.leavesQuantity()
                + ' ' + report.liquidity();
            case EXPIRED, CANCELLED -> report.lastQuantity() + " " + report.endReason();
            case SETTLED -> "fee " + report.fee() + " of " + report.asset() + " in " + report.instrument();
            default -> report.lastQuantity() + " at " + report.lastPrice();
        };
        final boolean none = report.account() == 0 || report.account() == ExecutionReportDecoder.accountNullValue();
        return report.execType() + " " + what + " by " + report.initiator() + (none ? "" : " for " + report.account());
    }

    private void submit(final int session, final Command<?> command) {
        if (command instanceof NewOrder order) {
            order.clientOrderId(0, ++orders);
        } else if (command instanceof NewSpecialOrder order) {
            order.clientOrderId(0, ++orders);
        }
        engine.submit(session, command.instrument(1));
    }
}
