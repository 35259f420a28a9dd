package io.everbook.site.validation;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * What the guard knows of an image. Used by the driver's thread.
 */
final class GuardedImage {
    final ImageFrames frames;
    final StatusRepeats statuses = new StatusRepeats();
    final InetAddress source;
    /** For how long the driver keeps it when it is silent. */
    final long lifeNs;

    /** When something came last, by the driver's clock. */
    long lastNs;
    /** What has come since a message ended, in bytes. */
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

    /** Whether the driver has given it up: a sender whose packets don't fit is heard again from its beginning. */
    boolean isDead(final long nowNs) {
        return nowNs - lastNs > 2 * lifeNs;
    }
}
