package io.everbook.testkit.verify.gateway;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The check behind the FIX failover scenario accepts a correct account of a loss, and finds each kind of wrong one.
 */
class FixBlotterTest {
    private static final String NAME = Customers.name(2, 1);
    private static final String ACCEPTED = report("17=1|150=0|39=0|14=0|151=1");
    private static final String VOID_FILL = report("17=5|150=F|39=2|14=1|151=0|32=1|31=9");
    private static final String TRADE_CANCEL = report("17=H5|150=H|19=5|39=0|14=0|151=1");
    private static final String NEWS = "8=FIX.4.4|35=B|58=ExecIDs from 2 to 99 are void|";
    private static final String RESTATED = report("17=D1|150=D|39=0|14=0|151=1");
    private static final List<JournalOrders.History> JOURNAL = List.of(new JournalOrders.History(2,
        JournalOrders.digest(NAME),
        List.of(new OrderEvent(1, '0', new OrderEvent.State(7, '0', 0, 100_000_000), 0, 0))));

    @Test
    void shouldCountTradeCancelsApartFromFillsThatOnlyTheNewsVoids() {
        final FixBlotter explicit = blotter(ACCEPTED, VOID_FILL, TRADE_CANCEL, NEWS, RESTATED);
        final FixBlotter implicit = blotter(ACCEPTED, VOID_FILL, NEWS, RESTATED);

        assertThat(explicit.differences(JOURNAL)).isEmpty();
        assertThat(explicit.counts()).containsEntry(FixBlotter.TRADE_CANCELS, 1L)
            .containsEntry(FixBlotter.VOIDED_BY_NEWS, 0L);
        assertThat(implicit.differences(JOURNAL)).isEmpty();
        assertThat(implicit.counts()).doesNotContainKey(FixBlotter.TRADE_CANCELS)
            .containsEntry(FixBlotter.VOIDED_BY_NEWS, 1L);
    }

    @Test
    void shouldFindEveryKindOfWrongReport() {
        assertFinds("not reported");
        assertFinds("repeated ExecID", ACCEPTED, ACCEPTED);
        assertFinds("but the journal has", ACCEPTED.replace("151=1", "151=2"));
        assertFinds("but the journal has", ACCEPTED, VOID_FILL);
        assertFinds("not in the journal", ACCEPTED, VOID_FILL.replace(NAME, "other"));
        assertFinds("reverses no fill", ACCEPTED, TRADE_CANCEL);
        assertFinds("not restated", ACCEPTED, NEWS);
        assertFinds("wrong restatement", ACCEPTED, NEWS, RESTATED.replace("14=0", "14=1"));
        assertFinds("unexpected rejection", ACCEPTED, report("17=9|150=8|58=LOST"));
    }

    private static void assertFinds(final String problem, final String... messages) {
        assertThat(blotter(messages).differences(JOURNAL)).anyMatch(difference -> difference.contains(problem));
    }

    private static FixBlotter blotter(final String... messages) {
        final FixBlotter blotter = new FixBlotter();
        List.of(messages).forEach(blotter::apply);
        return blotter;
    }

    private static String report(final String fields) {
        return "8=FIX.4.4|35=8|37=7|11=" + NAME + "|" + fields + "|";
    }
}
