package io.everbook.site.query;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.everbook.client.connection.HostNames;
import io.everbook.client.connection.Mtu;
import io.everbook.client.connection.ReturnPath;
import io.everbook.site.SiteMember;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** Repeats a request to all sites until one responds. Its channels close with the Aeron client. Not thread safe. */
final class Broadcast {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int FRAGMENT_LIMIT = 64;

    private final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
    private final Queue<DirectBuffer> responses = new ArrayDeque<>();
    private final FragmentAssembler assembler = new FragmentAssembler((buffer, offset, length, header) -> {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        responses.add(new UnsafeBuffer(copy));
    });
    private final Subscription subscription;
    private final List<ExclusivePublication> publications;

    Broadcast(final Aeron aeron, final List<SiteMember> sites, final ReturnPath path, final int stream) {
        HostNames.SYSTEM.await(sites.stream().map(SiteMember::inquiry));
        path.from(sites.stream().map(SiteMember::inquiry).toList());
        subscription = aeron.addSubscription(path.channel(), stream + 1);
        publications = sites.stream().map(site -> aeron.addExclusivePublication(
            "aeron:udp?term-length=64k|endpoint=" + site.inquiry() + Mtu.SMALL_PARAMETER, stream)).toList();
    }

    int responseStream() {
        return subscription.streamId();
    }

    /** Encodes a request for the response channel, and returns the first accepted response, or null on a timeout. */
    DirectBuffer ask(
        final Function<byte[], DirectBuffer> request, final Predicate<DirectBuffer> accepts, final long timeoutNs) {
        final long startNs = System.nanoTime();
        final long[] dueNs = new long[publications.size()];
        DirectBuffer encoded = null;
        for (long elapsedNs = 0; elapsedNs < timeoutNs; elapsedNs = System.nanoTime() - startNs) {
            if (encoded == null && subscription.tryResolveChannelEndpointPort() != null) {
                encoded = request.apply(subscription.tryResolveChannelEndpointPort().getBytes(StandardCharsets.UTF_8));
            }
            for (int i = 0; encoded != null && i < dueNs.length; i++) {
                if (elapsedNs >= dueNs[i] && publications.get(i).offer(encoded) > 0) {
                    dueNs[i] = elapsedNs + RETRY_NS;
                }
            }
            idle.idle(subscription.poll(assembler, FRAGMENT_LIMIT));
            for (DirectBuffer response = responses.poll(); response != null; response = responses.poll()) {
                if (accepts.test(response)) {
                    return response;
                }
            }
        }
        return null;
    }
}
