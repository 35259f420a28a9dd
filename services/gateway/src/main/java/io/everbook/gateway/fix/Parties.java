package io.everbook.gateway.fix;

import io.everbook.gateway.state.Memo;
import quickfix.Message;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.everbook.gateway.fix.OrderTags.NO_PARTY_SUB_IDS;
import static io.everbook.gateway.fix.OrderTags.PARTY_SUB_ID;
import static io.everbook.gateway.fix.OrderTags.PARTY_SUB_ID_TYPE;

/**
 * Carries the Parties group and the routing fields of a request, such as SenderSubID, through a memo into reports.
 * Both are packed into short texts, because a command has room for only about 350 bytes of memo.
 */
final class Parties {
    /** The packed value of fields that are too long or have characters that cannot be kept. */
    static final String OMITTED = "!";

    private static final int ROUTING_MAX = 60;
    /** Header tags in pairs. A response has the request's value under the other tag of the pair. */
    private static final int[] ROUTING = {50, 57, 142, 143, 115, 128, 116, 129, 144, 145};
    private static final Pattern ROUTE = Pattern.compile("\\|(\\d)([^|]+)");
    /** Source, role, id and sub-ids, limited to the values of FIX 4.4, which has no role 23. */
    private static final Pattern PARTY =
        Pattern.compile("\\|([1-9A-I-])((?!23)[12]\\d|3[0-8]|[1-9]|):([^|]+)((?:\\|\\+[^|]+)*)");
    private static final Pattern SUB_ID = Pattern.compile("\\|\\+(\\d{0,9}):([^|]+)");
    private static final Pattern GROUP = Pattern.compile("(?<=\\x01)453=(\\d+)\\x01");

    private Parties() {
    }

    static String packParties(final RequestFields request) {
        final List<String> items = new ArrayList<>();
        for (final RequestFields party : request.groups(Tags.NO_PARTY_IDS)) {
            items.add((party.has(Tags.PARTY_ID_SOURCE) ? party.text(Tags.PARTY_ID_SOURCE) : "-")
                + party.text(Tags.PARTY_ROLE) + ':' + party.text(Tags.PARTY_ID));
            party.groups(NO_PARTY_SUB_IDS)
                .forEach(sub -> items.add('+' + sub.text(PARTY_SUB_ID_TYPE) + ':' + sub.text(PARTY_SUB_ID)));
        }
        return pack(items, Memo.VALUE_MAX);
    }

    static String packRouting(final Message request) {
        final List<String> items = new ArrayList<>();
        for (int i = 0; i < ROUTING.length; i++) {
            if (request.getHeader().isSetField(ROUTING[i])) {
                items.add(i + request.getHeader().getOptionalString(ROUTING[i]).orElseThrow());
            }
        }
        return pack(items, ROUTING_MAX);
    }

    private static String pack(final List<String> items, final int lengthMax) {
        if (items.isEmpty()) {
            return null;
        }
        final String packed = '|' + String.join("|", items);
        return packed.length() <= lengthMax && Memo.printable(packed).equals(packed)
            && items.stream().noneMatch(item -> item.contains("|")) ? packed : OMITTED;
    }

    /** Begins a response with the header fields that route it back. The packed text may be null. */
    static Body routed(final String packed) {
        final Body body = new Body();
        if (packed != null) {
            final Set<String> seen = new HashSet<>();
            ROUTE.matcher(packed).results().filter(field -> seen.add(field.group(1)))
                .forEach(field -> body.add(ROUTING[Integer.parseInt(field.group(1)) ^ 1], field.group(2)));
        }
        return body;
    }

    /** Appends the Parties group. The packed text may be null. */
    static Body addTo(final Body body, final String packed) {
        if (packed == null) {
            return body;
        }
        for (final MatchResult party : counted(body, Tags.NO_PARTY_IDS, PARTY, packed)) {
            body.add(Tags.PARTY_ID, party.group(3)).add(Tags.PARTY_ID_SOURCE, party.group(1).replace("-", ""))
                .add(Tags.PARTY_ROLE, party.group(2));
            counted(body, NO_PARTY_SUB_IDS, SUB_ID, party.group(4))
                .forEach(sub -> body.add(PARTY_SUB_ID, sub.group(2)).add(PARTY_SUB_ID_TYPE, sub.group(1)));
        }
        return body;
    }

    private static List<MatchResult> counted(final Body body, final int tag, final Pattern entry, final String packed) {
        final List<MatchResult> entries = entry.matcher(packed).results().toList();
        if (!entries.isEmpty()) {
            body.add(tag, entries.size());
        }
        return entries;
    }

    /** Copies a report with one more party, which comes first in its only Parties group. */
    static Body withParty(final String report, final long id, final int role) {
        final Matcher group = GROUP.matcher(report);
        final boolean hasGroup = group.find();
        return new Body().addAll(hasGroup ? report.substring(0, group.start()) : report)
            .add(Tags.NO_PARTY_IDS, hasGroup ? Integer.parseInt(group.group(1)) + 1 : 1).add(Tags.PARTY_ID, id)
            .add(Tags.PARTY_ID_SOURCE, 'D').add(Tags.PARTY_ROLE, role)
            .addAll(hasGroup ? report.substring(group.end()) : "");
    }
}
