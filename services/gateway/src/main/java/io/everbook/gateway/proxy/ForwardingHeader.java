package io.everbook.gateway.proxy;

import io.everbook.api.EverbookException;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The HTTP headers to which a proxy appends its client's address. They are parsed from the right, so that a customer's
 * own text, such as an open quotation mark, cannot change how the proxies' entries are read.
 */
public enum ForwardingHeader {
    /** A list of addresses. */
    X_FORWARDED_FOR("X-Forwarded-For"),
    /** RFC 7239. */
    FORWARDED("Forwarded");

    private static final Pattern FOR = Pattern.compile("(?i)for=(\"?)(.*)\\1");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,5}|_[\\w.-]+)");

    private final String text;

    ForwardingHeader(final String text) {
        this.text = text;
    }

    /** {@return the header with this name, in any case} */
    public static ForwardingHeader named(final String name) {
        return Stream.of(values()).filter(each -> each.text.equalsIgnoreCase(name)).findFirst().orElseThrow(() ->
            new EverbookException("gateway settings: proxy.header=" + name + " must be X-Forwarded-For or Forwarded"));
    }

    /** {@return the header's name} */
    public String text() {
        return text;
    }

    /** Returns null unless the entry names exactly one IP address as the client. */
    InetAddress address(final String entry) {
        final List<String> nodes = this == X_FORWARDED_FOR ? List.of(entry) : splitFromRight(entry, ';').stream()
            .map(FOR::matcher).filter(Matcher::matches).map(pair -> pair.group(2)).toList();
        if (nodes.size() != 1) {
            return null;
        }
        final Matcher withPort = WITH_PORT.matcher(nodes.get(0));
        return Addresses.parse(withPort.matches() ? withPort.group(1) : nodes.get(0));
    }

    /** Splits outside quoted strings, and returns the last part first. */
    static List<String> splitFromRight(final String value, final char separator) {
        final List<String> parts = new ArrayList<>();
        boolean isQuoted = false;
        int end = value.length();
        for (int at = end - 1; at >= 0; at--) {
            if (value.charAt(at) == '"') {
                isQuoted = !isQuoted || value.startsWith("\\", at - 1);
            } else if (value.charAt(at) == separator && !isQuoted) {
                parts.add(value.substring(at + 1, end).strip());
                end = at;
            }
        }
        parts.add(value.substring(0, end).strip());
        return parts;
    }
}
