package io.everbook.testkit.verify.cascade;

import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Purpose;
import io.everbook.perpetuals.Perpetuals;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.BiPredicate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LocalCascadeTest {
    private final CascadeMarket market = new CascadeMarket(1_000, 1);

    @Test
    void shouldConserveMoneyAndLeaveNobodyUnsafe() {
        final LocalCascade cascade = new LocalCascade(market, new Perpetuals());
        cascade.run();

        assertThat(cascade.totals()).isEqualTo(new AccountTotals(0, 0, 0, 0));
    }

    @Test
    void shouldNoticeProfitThatIsNotPaid() {
        final LocalCascade cascade = new LocalCascade(market, skipping((method, args) ->
            method.equals("post") && List.of(args).contains(Purpose.PROFIT) && isShort(args[0], args[1])));
        cascade.run();

        assertThat(cascade.totals().moneyDifference()).isNegative();
    }

    @Test
    void shouldNoticeASweepThatDoesNotRun() {
        final LocalCascade cascade = new LocalCascade(market, skipping((method, args) -> method.equals("schedule")));

        assertThatThrownBy(cascade::run).hasMessageContaining("has liquidated 0 lots");
        assertThat(cascade.totals().unsafeUnits()).isEqualTo(350);
    }

    private static boolean isShort(final Object from, final Object to) {
        return Math.max((int) from, (int) to) % 2 == 0;
    }

    /** Perpetuals with a bug: some of their calls do not reach the engine. */
    private static ExtensionFactory skipping(final BiPredicate<String, Object[]> isSkipped) {
        return new ExtensionFactory() {
            @Override
            public int id() {
                return Perpetuals.ID;
            }

            @Override
            public Extension create(final ExtensionHost host) {
                return new Perpetuals().create((ExtensionHost) Proxy.newProxyInstance(
                    ExtensionHost.class.getClassLoader(), new Class<?>[] {ExtensionHost.class}, (proxy, method, args) ->
                        isSkipped.test(method.getName(), args) ? null : method.invoke(host, args)));
            }
        };
    }
}
