package io.everbook.api.internal;

import java.util.regex.Pattern;

/**
 * The syntax of IP addresses and host names in the settings of clients, gateways and sites. The patterns exclude names,
 * but do not check the ranges of the numbers. Any thread may use them.
 */
public final class IpSyntax {
    /** The highest TCP or UDP port. */
    public static final int MAX_PORT = 65_535;
    /** An IPv4 address in dotted decimal notation. */
    public static final Pattern IPV4 = Pattern.compile("\\d{1,3}(?:\\.\\d{1,3}){3}");
    /** An IPv4 address, or an IPv6 address in square brackets. */
    public static final Pattern ADDRESS = Pattern.compile(IPV4.pattern() + "|\\[[0-9a-fA-F:.]+\\]");
    /** An address and a port, in the groups {@code host} and {@code port}. */
    public static final Pattern ENDPOINT = Pattern.compile("(?<host>" + ADDRESS.pattern() + "):(?<port>\\d{1,5})");

    /** The last label starts with a letter, so that a mistyped address is not taken for a name. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,254}$)(\\w[\\w-]{0,62}\\.)*[a-zA-Z][\\w-]{0,62}\\.?");

    private IpSyntax() {
    }

    /**
     * {@return whether a text is a host name}
     *
     * @param host a text without a port.
     */
    public static boolean isName(final String host) {
        return NAME.matcher(host).matches();
    }

    /**
     * {@return the address, with square brackets added if it is a bare IPv6 address}
     *
     * @param address an address without a port.
     */
    public static String bracketed(final String address) {
        return address != null && address.matches("(\\p{XDigit}*:){2,7}[\\p{XDigit}.]*")
            ? '[' + address + ']' : address;
    }
}
