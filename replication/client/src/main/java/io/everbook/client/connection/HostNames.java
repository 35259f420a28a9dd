package io.everbook.client.connection;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.IpSyntax;
import io.everbook.logging.Log;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The last known address of each host name. Every name is looked up again and again on a thread of its own, so a slow
 * DNS server delays neither a caller nor another name. A failed lookup changes nothing. Thread safe; only
 * {@link #await} and {@link #require} block, and only during a name's first lookup.
 */
public final class HostNames {
    /**
     * Stands for a name that has never been resolved. It is a loopback address on which nothing listens, so a channel
     * to it opens, and the host looks as if it were down.
     */
    public static final InetAddress UNKNOWN = parse("127.255.255.254");
    /** Uses the resolver of the Java runtime. */
    public static final HostNames SYSTEM =
        new HostNames(InetAddress::getAllByName, Duration.ofSeconds(2), Duration.ofSeconds(5));

    private static final Log LOGGER = Log.of(HostNames.class);
    private static final int MAX_NAMES = 256;

    private final Map<String, Name> names = new ConcurrentHashMap<>();
    private final AtomicInteger changes = new AtomicInteger();
    private final Lookup lookup;
    private final Duration interval;
    private final Duration patience;

    /** A resolver, which may block. */
    interface Lookup {
        InetAddress[] addressesOf(String name) throws UnknownHostException;
    }

    HostNames(final Lookup lookup, final Duration interval, final Duration patience) {
        this.lookup = lookup;
        this.interval = interval;
        this.patience = patience;
    }

    /** {@return the address of a name or a literal, or {@link #UNKNOWN}} */
    public InetAddress address(final String host) {
        return IpSyntax.isName(host) ? name(host).address : parse(host);
    }

    /** {@return the socket address of host:port} */
    public InetSocketAddress socketAddress(final String endpoint) {
        final String host = host(endpoint);
        return new InetSocketAddress(address(host), Integer.parseInt(endpoint.substring(host.length() + 1)));
    }

    /** {@return a host, or host:port, with a name replaced by its address} */
    public String literal(final String text) {
        final String host = host(text);
        return IpSyntax.isName(host)
            ? IpSyntax.bracketed(address(host).getHostAddress()) + text.substring(host.length()) : text;
    }

    /** {@return a number that grows whenever an address changes} */
    public int changes() {
        return changes.get();
    }

    /** Waits for the first lookups of some hosts or endpoints, and returns the names that have no address. */
    public List<String> await(final Stream<String> hosts) {
        final List<Name> awaited = hosts.map(HostNames::host).filter(IpSyntax::isName).distinct().map(this::name)
            .toList();
        awaited.forEach(name -> name.first.join());
        return awaited.stream().filter(name -> name.address == UNKNOWN).map(name -> name.text).toList();
    }

    /** Like {@link #literal}, for a host that must have an address, such as this machine. */
    public String require(final String host) {
        if (!await(Stream.of(host)).isEmpty()) {
            throw new EverbookException(unresolved(host(host)));
        }
        return IpSyntax.bracketed(literal(host));
    }

    /** {@return the message for a name without an address} */
    public static String unresolved(final String name) {
        return "cannot resolve the host name " + name + "; check its spelling, the DNS server and /etc/hosts";
    }

    /** The result for a bare IPv6 address is of no use, except that it is not a name. */
    private static String host(final String text) {
        final int colon = text.lastIndexOf(':');
        return colon < 0 || text.endsWith("]") ? text : text.substring(0, colon);
    }

    private Name name(final String text) {
        if (names.size() >= MAX_NAMES && !names.containsKey(text)) {
            throw new EverbookException("cannot resolve " + text + ": a process can use " + MAX_NAMES + " host names");
        }
        return names.computeIfAbsent(text, missing -> new Name(missing).start());
    }

    /** The Java runtime never looks up a text in brackets, but would look up a number that is out of range. */
    private static InetAddress parse(final String literal) {
        try {
            return InetAddress.getByName(literal.startsWith("[") ? literal
                : literal.contains(":") ? '[' + literal + ']' : "[::ffff:" + literal + ']');
        } catch (final UnknownHostException ex) {
            throw new EverbookException("'" + literal + "' is neither an IP address nor a host name", ex);
        }
    }

    /** One name and its thread. */
    private final class Name {
        private final CompletableFuture<Void> first =
            new CompletableFuture<Void>().completeOnTimeout(null, patience.toNanos(), TimeUnit.NANOSECONDS);
        private final String text;
        private volatile InetAddress address = UNKNOWN;
        private boolean isFailing;

        Name(final String text) {
            this.text = text;
        }

        Name start() {
            final Thread thread = new Thread(this::run, "resolve " + text);
            thread.setDaemon(true);
            thread.start();
            return this;
        }

        private void run() {
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    onAnswer(List.of(lookup.addressesOf(text)));
                } catch (final UnknownHostException ex) {
                    onFailure();
                }
                first.complete(null);
                LockSupport.parkNanos(interval.toNanos());
            }
        }

        /** A name with several addresses keeps the one in use, whatever their order. IPv4 is preferred. */
        private void onAnswer(final List<InetAddress> found) {
            final InetAddress before = address;
            if (!found.contains(before)) {
                address = found.stream().filter(Inet4Address.class::isInstance).findFirst().orElse(found.get(0));
                changes.incrementAndGet();
            }
            if (isFailing || before != UNKNOWN && before != address) {
                LOGGER.info("the host name " + text + " now resolves to " + address.getHostAddress());
            }
            isFailing = false;
        }

        private void onFailure() {
            if (!isFailing) {
                LOGGER.warn(unresolved(text)
                    + (address == UNKNOWN ? "" : "; its last address, " + address.getHostAddress() + ", stays in use"));
            }
            isFailing = true;
        }
    }
}
