package io.everbook.client;

import io.everbook.api.internal.IpSyntax;
import io.everbook.client.connection.HostNames;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The member id of a site and the two endpoints that a client uses. Instances are immutable. */
record SiteAddress(int id, String ingress, String inquiry) {
    private static final Pattern BRIEF = Pattern.compile("[^=,]+=\\s*([0-9]+)\\s*@\\s*(\\S+:)([0-9]{1,5})");
    /** The offset of the inquiry port from the ingress port, which is a site's first port. */
    private static final int INQUIRY_PORT = 5;

    SiteAddress {
        check(ingress);
        check(inquiry);
    }

    /** Reads a setting of the sites' configuration. */
    static List<SiteAddress> parseAll(final String key, final String text) {
        return Stream.of(text.trim().split(";")).map(entry -> parse(key, entry)).toList();
    }

    /** Replaces host names with their last known addresses, so that the media driver need not resolve them. */
    SiteAddress resolved() {
        return new SiteAddress(id, HostNames.SYSTEM.literal(ingress), HostNames.SYSTEM.literal(inquiry));
    }

    /** Formats the ingress endpoints for Aeron's cluster client. */
    static String ingressEndpoints(final List<SiteAddress> sites) {
        return sites.stream().map(site -> site.id + "=" + site.ingress).collect(Collectors.joining(","));
    }

    /** Finds a member's endpoint in a string in the format of {@link #ingressEndpoints}. */
    static String ingressOf(final int member, final String endpoints) {
        for (final String entry : endpoints.split(",")) {
            final int mark = entry.indexOf('=');
            if (Integer.parseInt(entry, 0, mark, 10) == member) {
                return entry.substring(mark + 1);
            }
        }
        throw new IllegalArgumentException("member " + member + " is not among " + endpoints);
    }

    private static SiteAddress parse(final String key, final String entry) {
        final Matcher brief = BRIEF.matcher(entry.trim());
        if (brief.matches()) {
            final int port = Integer.parseInt(brief.group(3));
            return new SiteAddress(
                Integer.parseInt(brief.group(1)), brief.group(2) + port, brief.group(2) + (port + INQUIRY_PORT));
        }
        final String[] parts = entry.trim().split(",");
        ClientConfig.check(8 == parts.length,
            key + " has an invalid entry; expected name=id@address:port or eight comma-separated parts, but found: "
                + entry);
        return new SiteAddress(Integer.parseInt(parts[0].trim()), parts[2].trim(), parts[7].trim());
    }

    private static void check(final String endpoint) {
        ClientConfig.check(IpSyntax.ENDPOINT.matcher(endpoint).matches()
                || endpoint.matches(".+:\\d{1,5}") && IpSyntax.isName(endpoint.substring(0, endpoint.lastIndexOf(':'))),
            "an endpoint must be ip:port or name:port, but is " + endpoint
                + "; examples are 10.9.0.1:9000, [::1]:9000 and aws.example.com:9000");
    }
}
