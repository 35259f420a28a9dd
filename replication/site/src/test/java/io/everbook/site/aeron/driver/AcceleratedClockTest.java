package io.everbook.site.aeron.driver;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class AcceleratedClockTest {
    /**
     * Status messages come as often as the clock says, clients and their counters live by the wall clock, and names are
     * never resolved with other drivers.
     */
    private static final Set<String> AS_AERON_HAS_THEM = Set.of("statusMessageTimeoutNs",
        "clientLivenessTimeoutNs", "counterFreeToReuseTimeoutNs",
        "resolverBootstrapNeighborResolutionIntervalNs", "resolverNeighborResolutionIntervalNs",
        "resolverNeighborTimeoutNs", "resolverSelfResolutionIntervalNs");

    /** An Aeron that has a new one makes this fail. */
    @Test
    void shouldGiveEveryLimitOfTheDriverInItsTime() {
        final SiteTimers timers = SiteTimers.of(TimerProfile.LAN, Map.of("driverInterval", 50L));
        final Map<String, Long> defaults = limits(new MediaDriver.Context());
        final Map<String, Long> given = limits(AcceleratedClock.give(new MediaDriver.Context(), timers));

        assertThat(defaults).hasSizeGreaterThan(15);
        assertThat(defaults.keySet().stream().filter(name -> given.get(name).equals(defaults.get(name))))
            .containsExactlyInAnyOrderElementsOf(AS_AERON_HAS_THEM);
    }

    @Test
    void shouldGiveADriverThatStartsHoweverSeldomItIsToLookAfterItsLimits() {
        final String directory = CommonContext.generateRandomDirName();
        for (final long interval : new long[] {1_000, 60_000}) {
            final SiteTimers timers = SiteTimers.of(TimerProfile.LAN, Map.of("driverInterval", interval));
            try (MediaDriver driver = MediaDriver.launch(AcceleratedClock.give(new MediaDriver.Context(), timers)
                .aeronDirectoryName(directory).dirDeleteOnShutdown(true))) {
                assertThat(driver.context().timerIntervalNs()).as("with an interval of %d ms", interval)
                    .isEqualTo(driver.context().clientLivenessTimeoutNs() - 1);
            }
        }
    }

    /** Those that are set at all. */
    private static Map<String, Long> limits(final MediaDriver.Context context) {
        return Stream.of(MediaDriver.Context.class.getMethods())
            .filter(method -> method.getParameterCount() == 0 && method.getName().endsWith("Ns"))
            .collect(Collectors.toMap(Method::getName, method -> value(method, context)))
            .entrySet().stream().filter(limit -> limit.getValue() > 0)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static long value(final Method getter, final MediaDriver.Context context) {
        try {
            return (long) getter.invoke(context);
        } catch (final ReflectiveOperationException ex) {
            throw new AssertionError(ex);
        }
    }
}
