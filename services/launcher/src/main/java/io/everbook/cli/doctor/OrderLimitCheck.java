package io.everbook.cli.doctor;

import io.everbook.api.internal.Feature;
import io.everbook.site.PeerStatus;

/** Reports the instruments without limits on iceberg parts and parked orders, once the logic version has them. */
final class OrderLimitCheck {
    private OrderLimitCheck() {
    }

    static void run(final PeerStatus leader, final Findings findings) {
        if (Feature.ORDER_COUNT_LIMITS.isIn(leader.logicVersion())) {
            final long count = leader.figures().getOrDefault(PeerStatus.UNLIMITED_INSTRUMENTS, 0L);
            findings.add("order-limits", count == 0,
                "instruments without a limit on iceberg parts or parked orders: " + count,
                "'everbook venue export' shows them with 'max-parked-orders: none'; set max-iceberg-parts: 100 and"
                    + " max-parked-orders: 200, and apply the file");
        }
    }
}
