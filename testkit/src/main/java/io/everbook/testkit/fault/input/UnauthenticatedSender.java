package io.everbook.testkit.fault.input;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.AeronException;
import io.aeron.security.AuthenticationException;
import io.aeron.security.CredentialsSupplier;
import io.everbook.client.Credentials;
import io.everbook.site.SiteMember;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process that tests the input validation and authentication of a run's sites. It concurrently floods their ports,
 * forges messages, and tries a revoked key, an expired key and a replayed logon. It prints {@code BEGUN} at the start
 * and one {@code NAME=COUNT} line per counter before it exits.
 */
public final class UnauthenticatedSender {
    /** The term in the forged vote requests, which is far above any term that a run reaches. */
    public static final long TERM = 1_000_000;
    /** The datagrams per second for each port, chosen so that a busy machine still reaches 20,000. */
    public static final int FLOOD = 22_000;

    private static final int SECONDS_AT_ONCE = 3;
    private static final long FORGE_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long LOGON_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Map<String, Long> counts = new ConcurrentSkipListMap<>();
    private final List<SiteMember> sites;
    private final String address;
    private final Aeron aeron;
    private volatile boolean isOver;

    private UnauthenticatedSender(final List<SiteMember> sites, final String address, final Aeron aeron) {
        this.sites = sites;
        this.address = address;
        this.aeron = aeron;
    }

    /**
     * Runs the sender.
     *
     * @param args the member list, a media driver directory, the sender's address, a second address for the flood, a
     *     seed, and the revoked, expired and valid credentials. The valid credentials serve only to capture a logon.
     */
    public static void main(final String[] args) {
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(args[1])
                .threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(new SleepingMillisIdleStrategy(2))
            .asyncExecutorEnabled(false).termBufferSparseFile(true).dirDeleteOnShutdown(true));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final UnauthenticatedSender sender =
                new UnauthenticatedSender(SiteMember.parseAll(args[0]), args[2], aeron);
            sender.run(args[3], Long.parseLong(args[4]),
                Map.of("revoked", credentials(args[5]), "expired", credentials(args[6]),
                    "replayed", sender.overhear(args[7])));
        }
    }

    private void run(final String floodFrom, final long seed, final Map<String, CredentialsSupplier> logons) {
        final Executor threads = task -> new Thread(task).start();
        final List<CompletableFuture<Void>> others = new ArrayList<>();
        others.add(CompletableFuture.runAsync(() -> tryLogons(logons), threads));
        sites.forEach(site -> others.add(CompletableFuture.runAsync(() -> forge(site, seed), threads)));
        System.out.println("BEGUN");
        try {
            flood("one port after the other", floodFrom, seed,
                messages -> Stream.of(SitePort.values()).mapToLong(port -> messages.send(port, FLOOD, FLOOD)).sum());
            flood("all ports of a site at once", floodFrom, ~seed,
                messages -> messages.send(SECONDS_AT_ONCE * FLOOD, FLOOD));
        } finally {
            isOver = true;
        }
        others.forEach(CompletableFuture::join);
        counts.forEach((name, count) -> System.out.println(name + "=" + count));
    }

    private void flood(
        final String where, final String from, final long seed, final ToLongFunction<MalformedMessages> sending) {
        final long startNs = System.nanoTime();
        long sent = 0;
        for (final SiteMember site : sites) {
            try (MalformedMessages messages =
                new MalformedMessages(site, List.of(SitePort.values()), from, seed + site.id())) {
                sent += sending.applyAsLong(messages);
            }
        }
        counts.put("datagrams a second at " + where,
            sent * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNs));
    }

    private void forge(final SiteMember site, final long seed) {
        try (ForgedMessages messages = new ForgedMessages(site, address, seed)) {
            while (!isOver) {
                messages.send();
                counts.merge("forged messages", 2L, Long::sum);
                LockSupport.parkNanos(FORGE_NS);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private void tryLogons(final Map<String, CredentialsSupplier> logons) {
        while (!isOver) {
            logons.forEach(this::logOn);
            LockSupport.parkNanos(LOGON_NS);
        }
    }

    private CredentialsSupplier overhear(final String credentials) {
        final CapturedLogon captured = new CapturedLogon(credentials(credentials));
        logOn("good", captured);
        counts.put("secrets heard", captured.holds(credentials.substring(credentials.lastIndexOf(':') + 1)) ? 1L : 0L);
        return captured;
    }

    private void logOn(final String kind, final CredentialsSupplier credentials) {
        String outcome = "let in";
        try {
            AeronCluster.connect(new AeronCluster.Context().aeron(aeron).credentialsSupplier(credentials)
                .idleStrategy(new SleepingMillisIdleStrategy(2))
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(3)).ingressChannel("aeron:udp?term-length=64k")
                .ingressEndpoints(sites.stream().map(site -> site.id() + "=" + site.ingress())
                    .collect(Collectors.joining(",")))
                .egressChannel("aeron:udp?term-length=64k|endpoint=" + address + ":0")).close();
        } catch (final AeronException ex) {
            outcome = ex instanceof AuthenticationException ? "refused" : "unanswered";
        }
        counts.merge(kind + " logons " + outcome, 1L, Long::sum);
    }

    private static Credentials credentials(final String text) {
        return Credentials.of(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Captures the first logon and replays it on every later attempt. */
    private static final class CapturedLogon implements CredentialsSupplier {
        private final Credentials owner;
        private byte[] answer = {};

        CapturedLogon(final Credentials owner) {
            this.owner = owner;
        }

        @Override
        public byte[] encodedCredentials() {
            return owner.encodedCredentials();
        }

        @Override
        public byte[] onChallenge(final byte[] challenge) {
            answer = answer.length == 0 ? owner.onChallenge(challenge) : answer;
            return answer;
        }

        boolean holds(final String hex) {
            return Stream.of(encodedCredentials(), answer).anyMatch(bytes ->
                (HexFormat.of().formatHex(bytes) + new String(bytes, StandardCharsets.US_ASCII)).contains(hex));
        }
    }
}
