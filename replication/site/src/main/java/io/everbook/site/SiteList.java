package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.Internal;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteListDecoder;
import io.everbook.protocol.SiteListEncoder;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.config.ValueType;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The list of an exchange's members and standbys. The first list comes from the configuration. Each {@code replace}
 * issues a list with a higher number, which the sites store and send to each other. Immutable.
 *
 * @param number the list's version; 0 for the configured list.
 * @param sites the sites, in the order in which standbys are given the promotion right.
 */
public record SiteList(int number, List<SiteMember> sites) {
    /** The first logic version at which every site is known to support lists of sites. */
    public static final int LOGIC_VERSION = Feature.SITE_LISTS.since();

    /**
     * The layout against which a received list is validated.
     *
     * @hidden
     */
    @Internal
    public static final MessageShape SHAPE = MessageShape.of(SiteListDecoder.class);

    /** Together with its header and HMAC, a list of this length fills one packet. */
    private static final int LENGTH_MAX = 1_300;
    private static final String STATUS_PREFIX = "cluster.sites=";

    /**
     * Creates a list.
     *
     * @param number the list's version; 0 for the configured list.
     * @param sites the sites, which are copied.
     */
    public SiteList {
        sites = List.copyOf(sites);
    }

    /**
     * {@return the newest list found in a configuration or in the sites' statuses}
     *
     * @param config the configuration of any site.
     * @param answers the sites' statuses.
     */
    public static SiteList newest(final SiteConfig config, final Collection<PeerStatus> answers) {
        return newest(config.known().list(), answers);
    }

    /**
     * {@return the newest among a known list and the lists in the sites' statuses}
     *
     * @param known the list.
     * @param answers the sites' statuses.
     */
    public static SiteList newest(final SiteList known, final Collection<PeerStatus> answers) {
        return answers.stream().map(SiteList::toldBy).reduce(known, (a, b) -> b.number > a.number ? b : a);
    }

    /**
     * {@return the list that a site reports; empty, with number 0, if the site uses its configured list}
     *
     * @param status the site's status.
     */
    public static SiteList toldBy(final PeerStatus status) {
        return status.configuration().lines().filter(line -> line.startsWith(STATUS_PREFIX)).findFirst()
            .map(line -> parse(line.substring(STATUS_PREFIX.length()))).orElse(new SiteList(0, List.of()));
    }

    /**
     * {@return the next version of this list}
     *
     * @param others the sites of the new list.
     * @throws EverbookException if two sites share an id, a name or an endpoint, or the list exceeds one packet.
     */
    public SiteList next(final List<SiteMember> others) {
        final Set<String> taken = new HashSet<>();
        for (final SiteMember site : others) {
            Stream.concat(Stream.of("the id " + site.id(), "the name " + site.name()), site.endpoints().distinct())
                .filter(each -> !taken.add(each)).findFirst().ifPresent(each -> {
                    throw new EverbookException(site.name() + " cannot have " + each + ": another site already uses"
                        + " it");
                });
        }
        final SiteList next = new SiteList(number + 1, others);
        if (next.text().length > LENGTH_MAX) {
            throw new EverbookException("the list of " + others.size() + " sites exceeds the limit of " + LENGTH_MAX
                + " bytes; remove some sites first");
        }
        return next;
    }

    /**
     * {@return the site with the given name, if it is listed}
     *
     * @param name the site's name.
     */
    public Optional<SiteMember> find(final String name) {
        return sites.stream().filter(site -> site.name().equals(name)).findFirst();
    }

    /**
     * Encodes the list as an unsigned message.
     *
     * @param buffer receives the message at offset 0.
     * @return the length in bytes.
     */
    public int encode(final MutableDirectBuffer buffer) {
        final byte[] text = text();
        return new SiteListEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .number(number).pad1(0).putSites(text, 0, text.length).limit();
    }

    /**
     * {@return the list in a message}
     *
     * @param buffer that holds it.
     * @param offset of its header.
     * @hidden
     */
    @Internal
    public static SiteList decode(final DirectBuffer buffer, final int offset) {
        final SiteListDecoder list =
            new SiteListDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final byte[] text = new byte[list.sitesLength()];
        list.getSites(text, 0, text.length);
        return new SiteList(list.number(), SiteMember.parseAll(new String(text, UTF_8)));
    }

    /**
     * {@return whether a site of this name and id is listed}
     *
     * @param site whose addresses are ignored.
     * @hidden
     */
    @Internal
    public boolean has(final SiteMember site) {
        return find(site.name()).filter(listed -> listed.id() == site.id()).isPresent();
    }

    /**
     * {@return the line after the agreement in a status; empty for a configured list, as older builds expect}
     *
     * @hidden
     */
    @Internal
    public String statusLine() {
        return number == 0 ? "" : STATUS_PREFIX + render() + '\n';
    }

    /**
     * {@return the list as one line of text}
     *
     * @hidden
     */
    @Internal
    public String render() {
        return number + " " + SiteMember.renderAll(sites);
    }

    /**
     * {@return the list that a line describes}
     *
     * @param text as {@link #render} writes it.
     * @hidden
     */
    @Internal
    public static SiteList parse(final String text) {
        final String[] parts = text.split(" ", 2);
        return new SiteList(ValueType.INTEGER.parse("a list of sites", parts[0]),
            SiteMember.parseAll(parts.length > 1 ? parts[1] : ""));
    }

    private byte[] text() {
        return SiteMember.renderAll(sites).getBytes(UTF_8);
    }
}
