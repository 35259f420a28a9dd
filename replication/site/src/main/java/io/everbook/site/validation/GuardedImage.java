package io.everbook.site.validation;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * The validation state of one image. Used by the driver's thread.
 */
final class GuardedImage {
    final ImageFrames frames;
    final StatusRepeats statuses = new StatusRepeats();
    final InetAddress source;
    /** How long the driver keeps the image without traffic. */
    final long lifeNs;

    /** The time of the last packet, by the driver's clock. */
    long lastNs;
    /** The bytes received since the end of the last complete message. */
    int unfinished;
    /** Whether it has carried a logon with the cluster secret. */
    boolean isOfSite;
    private InetSocketAddress sender;

    GuardedImage(final ImageFrames frames, final InetAddress source, final long nowNs, final long lifeNs) {
        this.frames = frames;
        this.source = source;
        this.lifeNs = lifeNs;
        lastNs = nowNs;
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
