package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.client.connection.HostNames;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The identity and endpoints of a member or standby. Each endpoint is an IP address or a host name with a port.
 *
 * @param id the member's id, from 0.
 * @param name the site's name, such as its provider's.
 * @param ingress the endpoint for client commands.
 * @param consensus the endpoint for elections and other consensus messages.
 * @param log the endpoint that receives the replicated log.
 * @param catchup the endpoint that receives missed parts of the log.
 * @param archive the archive's control endpoint.
 * @param inquiry the endpoint for status, replay, copy and admin requests.
 */
public record SiteMember(
    int id,
    String name,
    String ingress,
    String consensus,
    String log,
    String catchup,
    String archive,
    String inquiry) {
    private static final int FIELDS = 8;
    private static final int ENDPOINTS = 6;
    private static final Pattern BRIEF =
        Pattern.compile("(?<name>[^=,]*[^=,\\s])\\s*=\\s*(?<id>[0-9]+)\\s*@\\s*(?<host>\\S+):(?<port>[0-9]{1,5})");

    /**
     * Parses the members of a cluster.
     *
     * @param text entries separated by {@code ;}. An entry is either {@code name=id@address:port}, which uses six
     *     consecutive ports, or {@code id,name,ingress,consensus,log,catchup,archive,inquiry} with each endpoint as
     *     {@code address:port}.
     * @return the members, in the order given.
     * @throws EverbookException if an entry is malformed.
     */
    public static List<SiteMember> parseAll(final String text) {
        final List<SiteMember> members = new ArrayList<>();
        for (final String member : text.split(";")) {
            if (!member.isBlank()) {
                members.add(parse(whole(member.trim())));
            }
        }
        return List.copyOf(members);
    }

    private static String whole(final String text) {
        final Matcher brief = BRIEF.matcher(text);
        if (!brief.matches()) {
            return text;
        }
        final int port = Integer.parseInt(brief.group("port"));
        return IntStream.range(port, port + ENDPOINTS).mapToObj(each -> brief.group("host") + ":" + each)
            .collect(Collectors.joining(",", brief.group("id") + "," + brief.group("name") + ",", ""));
    }

    private static SiteMember parse(final String text) {
        final String[] fields = text.split(",");
        if (fields.length != FIELDS) {
            throw new EverbookException("cluster.members: expected name=id@address:port, or " + FIELDS
                + " fields, id,name,ingress,consensus,log,catchup,archive,inquiry, in '" + text + "'");
        }
        for (int i = 0; i < FIELDS; i++) {
            fields[i] = fields[i].trim();
        }
        for (int i = 2; i < FIELDS; i++) {
            IpEndpoint.check("cluster.members", fields[i]);
        }
        return new SiteMember(
            id(fields[0], text), fields[1], fields[2], fields[3], fields[4], fields[5], fields[6], fields[7]);
    }

    private static int id(final String text, final String member) {
        try {
            return Integer.parseInt(text);
        } catch (final NumberFormatException ex) {
            throw new EverbookException("cluster.members: '" + text + "' is not a valid member id in '" + member + "'",
                ex);
        }
    }

    /**
     * {@return the site with an id; throws if there is none}
     *
     * @param members to search.
     * @param id      to find.
     * @hidden
     */
    @Internal
    public static SiteMember find(final List<SiteMember> members, final int id) {
        return members.stream().filter(each -> each.id == id).findFirst().orElseThrow(
            () -> new EverbookException("site.member=" + id + " is not among cluster.members " + members));
    }

    /**
     * {@return the site with a name; throws if there is none}
     *
     * @param members to search.
     * @param name    to find.
     * @hidden
     */
    @Internal
    public static SiteMember find(final List<SiteMember> members, final String name) {
        return members.stream().filter(each -> each.name.equals(name)).findFirst().orElseThrow(
            () -> new EverbookException("there is no site " + name + " among cluster.members"));
    }

    /**
     * Renders the member as {@link #parseAll(String)} reads it.
     *
     * @return the text.
     */
    public String render() {
        return id + "," + name + "," + ingress + "," + consensus + "," + log + "," + catchup + "," + archive + ","
            + inquiry;
    }

    /**
     * {@return sites as {@link #parseAll(String)} reads them, in the short form where their ports allow it}
     *
     * @param sites to write.
     */
    public static String renderAll(final List<SiteMember> sites) {
        return sites.stream().map(SiteMember::renderBriefly).collect(Collectors.joining("; "));
    }

    private String renderBriefly() {
        final String brief = name + "=" + id + "@" + ingress;
        return whole(brief).equals(render()) ? brief : render();
    }

    /**
     * {@return the six endpoints}
     *
     * @hidden
     */
    @Internal
    public Stream<String> endpoints() {
        return Stream.of(ingress, consensus, log, catchup, archive, inquiry);
    }

    /**
     * {@return this member in the syntax of Aeron's member list}
     *
     * @hidden
     */
    @Internal
    public String renderForConsensus() {
        return id + "," + ingress + "," + consensus + "," + log + "," + catchup + "," + archive;
    }

    /**
     * {@return the last known IP address of the archive port}
     *
     * @hidden
     */
    @Internal
    public String archiveHost() {
        return HostNames.SYSTEM.literal(IpEndpoint.host(archive));
    }

    /**
     * {@return the last known IP address of the inquiry port}
     *
     * @hidden
     */
    @Internal
    public String inquiryHost() {
        return HostNames.SYSTEM.literal(IpEndpoint.host(inquiry));
    }
}
