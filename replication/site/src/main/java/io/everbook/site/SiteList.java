package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteListDecoder;
import io.everbook.protocol.SiteListEncoder;
import io.everbook.site.validation.MessageShape;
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
 * Which sites an exchange has, with a vote or without. Configurations name them at first; every {@code replace} issues
 * a list with a higher number, which the sites keep and tell each other.
 *
 * @param number 0: that of a configuration.
 * @param sites  in the order in which standbys get the right to be promoted.
 */
public record SiteList(int number, List<SiteMember> sites) {
    /** Once the rules are of this logic version, no site runs a build that knows of no lists. */
    public static final int LOGIC_VERSION = 6;

    /** The layout against which a received list is validated. */
    @Internal
    public static final MessageShape SHAPE = MessageShape.of(SiteListDecoder.class);

    /** With its header and its stamp it fills a packet. */
    private static final int LENGTH_MAX = 1_300;
    private static final String TOLD = "cluster.sites=";

    /**
     * Takes the list.
     *
     * @param number 0: that of a configuration.
     * @param sites  are copied.
     */
    public SiteList {
        sites = List.copyOf(sites);
    }

    /**
     * {@return the newest that a configuration or one of the sites has}
     *
     * @param config  of any site.
     * @param answers of the sites.
     */
    public static SiteList newest(final SiteConfig config, final Collection<PeerStatus> answers) {
        return newest(config.known().list(), answers);
    }

    /**
     * {@return the newest of a list and those that the sites have}
     *
     * @param known   the list.
     * @param answers of the sites.
     */
    public static SiteList newest(final SiteList known, final Collection<PeerStatus> answers) {
        return answers.stream().map(SiteList::toldBy).reduce(known, (a, b) -> b.number > a.number ? b : a);
    }

    /**
     * {@return the list that a site has; number 0 and empty where it goes by its configuration}
     *
     * @param status its answer.
     */
    public static SiteList toldBy(final PeerStatus status) {
        return status.configuration().lines().filter(line -> line.startsWith(TOLD)).findFirst()
            .map(line -> parse(line.substring(TOLD.length()))).orElse(new SiteList(0, List.of()));
    }

    /**
     * {@return the list that follows this one}
     *
     * @param others the sites from then on.
     * @throws EverbookException if two of them share an id, a name or an endpoint, or they are too many for a packet.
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
     * {@return the site of a name, if it is listed}
     *
     * @param name of the site.
     */
    public Optional<SiteMember> find(final String name) {
        return sites.stream().filter(site -> site.name().equals(name)).findFirst();
    }

    /**
     * Writes the message that tells it, without a stamp.
     *
     * @param buffer to its beginning.
     * @return the length.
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
     */
    @Internal
    public boolean has(final SiteMember site) {
        return find(site.name()).filter(listed -> listed.id() == site.id()).isPresent();
    }

    /** {@return the line after the agreement in a status; empty for a configured list, as older builds expect} */
    @Internal
    public String told() {
        return number == 0 ? "" : TOLD + render() + '\n';
    }

    /** {@return the list as one line of text} */
    @Internal
    public String render() {
        return number + " " + SiteMember.renderAll(sites);
    }

    /**
     * {@return the list that a line describes}
     *
     * @param text as {@link #render} writes it.
     */
    @Internal
    public static SiteList parse(final String text) {
        final String[] parts = text.split(" ", 2);
        return new SiteList(SiteProperties.number("a list of sites", parts[0]),
            SiteMember.parseAll(parts.length > 1 ? parts[1] : ""));
    }

    private byte[] text() {
        return SiteMember.renderAll(sites).getBytes(UTF_8);
    }
}
