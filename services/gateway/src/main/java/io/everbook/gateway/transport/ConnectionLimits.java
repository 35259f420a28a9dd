package io.everbook.gateway.transport;

import io.everbook.gateway.proxy.Addresses;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Promise;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Counts connections in total and by address. A connection above a limit gets a short-lived place in a reserve, where
 * it can still cancel orders. Nobody can occupy the reserve, because a newcomer displaces its oldest connection. It is
 * used only by the gateway's thread.
 */
final class ConnectionLimits {
    static final int RESERVE_MAX = 1_024;
    static final long RESERVE_S = 10;

    private final Map<String, Integer> byGroup = new HashMap<>();
    private final Set<Place> reserve = new LinkedHashSet<>();
    private final int most;
    private final int mostOfAddress;
    private int connections;
    private long refused;

    ConnectionLimits(final int most, final int mostOfAddress) {
        this.most = most;
        this.mostOfAddress = mostOfAddress;
    }

    Place admit(final Channel channel) {
        final Place place = new Place(channel);
        connections++;
        if (connections - reserve.size() > most) {
            place.moveToReserve();
        }
        // A subscriber's channel closes on a delivery thread, but this promise notifies the gateway's thread.
        final Promise<Void> ended = channel.eventLoop().newPromise();
        channel.closeFuture().addListener(closed -> ended.setSuccess(null));
        ended.addListener(closed -> {
            connections--;
            place.release();
            place.stopExpiry();
        });
        return place;
    }

    int connections() {
        return connections;
    }

    long refused() {
        return refused;
    }

    /** One connection's share of the limits. */
    final class Place {
        private final Channel channel;
        private String group;
        private Future<?> expiry;

        private Place(final Channel channel) {
            this.channel = channel;
        }

        boolean isInReserve() {
            return expiry != null;
        }

        /** Counts the connection for this address instead of any earlier one. */
        void countFor(final String address) {
            release();
            if (isInReserve() || !channel.isOpen()) {
                return;
            }
            final String wanted = Addresses.group(address);
            if (byGroup.getOrDefault(wanted, 0) >= mostOfAddress) {
                moveToReserve();
            } else {
                group = wanted;
                byGroup.merge(group, 1, Integer::sum);
            }
        }

        /** Counts the connection in the total only. */
        void release() {
            if (group != null) {
                byGroup.compute(group, (same, count) -> count == 1 ? null : count - 1);
                group = null;
            }
        }

        void waiveAddressLimit() {
            if (connections - reserve.size() < most) {
                stopExpiry();
                expiry = null;
            }
        }

        private void moveToReserve() {
            refused++;
            if (reserve.size() >= RESERVE_MAX) {
                reserve.iterator().next().close();
            }
            reserve.add(this);
            expiry = channel.eventLoop().schedule(this::close, RESERVE_S, TimeUnit.SECONDS);
        }

        /** Bypasses TLS, which would keep the socket open until its last message is written. */
        private void close() {
            if (channel.pipeline().firstContext() == null) {
                channel.close();
            } else {
                channel.pipeline().firstContext().close();
            }
        }

        private void stopExpiry() {
            if (reserve.remove(this)) {
                expiry.cancel(false);
            }
        }
    }
}
