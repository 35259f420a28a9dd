package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.api.internal.IpSyntax;
import io.everbook.client.connection.HostNames;

import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and validates endpoints. An endpoint is an IP address or a host name with a port, such as
 * {@code 10.0.0.1:9000}, {@code [fd00::1]:9000} or {@code aws.example.com:9000}. No method waits for DNS. Stateless.
 */
public final class IpEndpoint {
    private static final Pattern ENDPOINT = Pattern.compile("(?<host>[^\\[\\]:]+|\\[[^\\[\\]]+]):(?<port>[0-9]{1,5})");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]*");
    private static final int MAX_OCTET = 255;

    private IpEndpoint() {
    }

    /**
     * Checks that a setting is a valid endpoint.
     *
     * @param key the setting's key, for the error message.
     * @param endpoint the setting's value.
     * @throws EverbookException if the value is not an IP address or a host name with a port.
     */
    public static void check(final String key, final String endpoint) {
        final Matcher matcher = match(key, endpoint);
        if (!isAddress(matcher.group("host")) && !IpSyntax.isName(matcher.group("host"))) {
            throw new EverbookException(key + ": '" + endpoint + "' has neither an IP address nor a host name");
        }
        if (Integer.parseInt(matcher.group("port")) > IpSyntax.MAX_PORT) {
            throw new EverbookException(key + ": the port of '" + endpoint + "' is above " + IpSyntax.MAX_PORT);
        }
    }

    /**
     * Tests whether a text is a valid endpoint with a literal IP address.
     *
     * @param endpoint the text.
     * @return true if it is address:port.
     */
    public static boolean isEndpoint(final String endpoint) {
        final Matcher matcher = ENDPOINT.matcher(endpoint);
        return matcher.matches()
            && isAddress(matcher.group("host"))
            && Integer.parseInt(matcher.group("port")) <= IpSyntax.MAX_PORT;
    }

    /**
     * {@return the address part of an endpoint}
     *
     * @param endpoint as address:port.
     * @hidden
     */
    @Internal
    public static String host(final String endpoint) {
        return match("endpoint", endpoint).group("host");
    }

    /**
     * {@return the socket address of an endpoint} A name stands for its last known address, or for an unused loopback
     * address until it has one.
     *
     * @param endpoint an IP address or a host name, and a port.
     * @throws EverbookException if the endpoint is not valid.
     */
    public static InetSocketAddress address(final String endpoint) {
        check("endpoint", endpoint);
        return HostNames.SYSTEM.socketAddress(endpoint);
    }

    static boolean isAddress(final String host) {
        if (host.startsWith("[")) {
            return IPV6.matcher(host.substring(1, host.length() - 1)).matches();
        }
        return isIpv4(host) || IPV6.matcher(host).matches();
    }

    private static boolean isIpv4(final String host) {
        if (!IpSyntax.IPV4.matcher(host).matches()) {
            return false;
        }
        for (final String octet : host.split("\\.")) {
            if (Integer.parseInt(octet) > MAX_OCTET) {
                return false;
            }
        }
        return true;
    }

    private static Matcher match(final String key, final String endpoint) {
        final Matcher matcher = ENDPOINT.matcher(endpoint);
        if (!matcher.matches()) {
            throw new EverbookException(
                key + ": '" + endpoint + "' is not address:port, such as 10.9.0.1:9000 or [::1]:9000");
        }
        return matcher;
    }
}
