package io.everbook.gateway.proxy;

import io.netty.util.NetUtil;

import java.net.InetAddress;
import java.util.Arrays;

/** Parses and groups literal IP addresses. It never resolves a host name, and any thread may use it. */
public final class Addresses {
    private static final int IPV6_PREFIX_BYTES = 8;

    private Addresses() {
    }

    /** {@return the name under which limits count an address} One subscriber has a whole /64 network of IPv6. */
    public static String group(final String address) {
        if (address.indexOf(':') < 0) {
            return address;
        }
        final byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
        Arrays.fill(bytes, IPV6_PREFIX_BYTES, bytes.length, (byte) 0);
        return NetUtil.bytesToIpAddress(bytes);
    }

    /** Returns null unless the text is an address. An IPv4-mapped address becomes the IPv4 address. */
    static InetAddress parse(final String text) {
        return text == null || text.contains("%") ? null : NetUtil.createInetAddressFromIpAddressString(text);
    }
}
