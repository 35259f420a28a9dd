package io.everbook.site.aeron.validation;

import io.aeron.driver.media.ImageConnection;
import io.everbook.site.aeron.loss.GapRequests;
import io.everbook.site.aeron.loss.ImageFrames;
import io.everbook.site.aeron.loss.LinkEstimate;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** The state that an endpoint keeps for one image. Used by the driver's receiver. */
final class GuardedImage {
    /** Bounds the wait for a requested image, which is not created if its last subscriber has just left. */
    private static final long PENDING_LIFE_NS = TimeUnit.SECONDS.toNanos(5);

    final ImageFrames frames;
    final StatusRepeats statuses = new StatusRepeats();
    final InetAddress source;
    /** Null until the first status message. */
    LinkEstimate link;
    /** Null until the driver reports a gap, which it never does for an unreliable stream. */
    GapRequests gaps;
    /** Where the driver last sent a status message or a NAK, or null. */
    ImageConnection[] connections;
    /** The time of the last packet, by the driver's clock. */
    long lastNs;
    /** The bytes received since the end of the last complete message. */
    int unfinished;
    /** Whether it has carried a logon with the cluster secret. */
    boolean isOfSite;
    private InetSocketAddress sender;
    /** How long the driver keeps the image without traffic. */
    private long lifeNs = PENDING_LIFE_NS;
    private boolean isPending = true;

    GuardedImage(final ImageFrames frames, final InetAddress source, final long nowNs) {
        this.frames = frames;
        this.source = source;
        lastNs = nowNs;
    }

    /** Whether the image was requested but has not appeared. Status messages may still come from its predecessor. */
    boolean isPending() {
        return isPending;
    }

    void confirm(final long nowNs, final long driverLifeNs) {
        isPending = false;
        lastNs = nowNs;
        lifeNs = driverLifeNs;
    }

    /** Whether a packet comes from the socket that sent the image's first one. Session ids can be guessed. */
    boolean isFrom(final InetSocketAddress socket) {
        if (sender == null && source.equals(socket.getAddress())) {
            sender = socket;
        }
        return socket.equals(sender);
    }

    /** Whether the driver has dropped the image. A sender whose packets do not fit can then start again. */
    boolean isDead(final long nowNs) {
        return nowNs - lastNs > 2 * lifeNs;
    }
}
