package io.everbook.gateway.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The random values of one trader. The ranges are narrow, so that orders trade and requests collide. */
final class Choices {
    private final Random random;
    private final List<String> names = new ArrayList<>();

    Choices(final Random random) {
        this.random = random;
    }

    int below(final int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(final int times) {
        return below(times) == 0;
    }

    String of(final String... options) {
        return options[below(options.length)];
    }

    String rarely(final int times, final String text) {
        return oneIn(times) ? text : "";
    }

    /** Prefers the latest, whose requests are often still in flight. */
    <T> T recent(final List<T> all) {
        return all.get(all.size() - 1 - below(Math.min(all.size(), oneIn(8) ? all.size() : 1 + below(6))));
    }

    /** Returns a client id: short, long, or sometimes one that has been used. */
    String name() {
        if (!names.isEmpty() && oneIn(20)) {
            return recent(names);
        }
        names.add(of("n", "a-name-longer-than-16-") + names.size());
        return names.get(names.size() - 1);
    }

    /** Returns a price that is usually below the market, or usually above it. */
    int price(final boolean isLow) {
        return isLow ? 95 + below(8) : 105 - below(8);
    }

    int quantity() {
        return 1 + below(9);
    }

    String coin() {
        return oneIn(6) ? "ETH" : "BTC";
    }
}
