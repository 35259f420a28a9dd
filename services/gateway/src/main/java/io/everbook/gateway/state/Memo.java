package io.everbook.gateway.state;

import io.everbook.api.ClientOrderId;

import java.util.UUID;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The fields, in FIX form, that a gateway writes with a command so that every gateway can report on it. Any trader can
 * write any memo for its own session, so values are sanitised when they are read and malformed fields are ignored.
 */
public final class Memo {
    public static final int CL_ORD_ID = 11;
    public static final int MSG_SEQ_NUM = 34;
    public static final int MSG_TYPE = 35;
    public static final int ORDER_ID = 37;
    public static final int ORIG_CL_ORD_ID = 41;
    public static final int SIDE = 54;
    public static final int SYMBOL = 55;
    /** Why the gateway has refused the request that a remark stands for. */
    public static final int TEXT = 58;
    /** Identifies a command to the gateway that sent it. */
    public static final int TICKET = 9000;
    /** Marks a greeting, by which a connection takes over the session. */
    public static final int GREETING = 9001;
    /** Identifies the FIX request of which a mass cancel is one part. */
    public static final int PART_OF = 9040;
    /** How many orders the parts of a completed mass cancel have cancelled. */
    public static final int CANCELLED = 9041;
    /** The digest of a signed JSON request that has no client id, and must not be carried out twice. */
    public static final int REQUEST_DIGEST = 9042;
    /** An attribute of an order: its FIX parties. */
    public static final int PARTIES = 9060;
    /** An attribute of an order: its FIX sub-ids and other routing fields. */
    public static final int ROUTING = 9061;
    /** An attribute of an order: the QuoteID of the FIX MassQuote that entered it. */
    public static final int QUOTE_ID = 9062;

    /** The maximum length of a value. */
    public static final int VALUE_MAX = 120;

    private static final char END = '\u0001';
    private static final int DIGITS_MAX = 18;
    private static final int FIRST_ATTRIBUTE = 9060;
    private static final int LAST_ATTRIBUTE = 9079;
    /** The text that precedes the value of each tag used so far. Threads that race store equal strings. */
    private static final String[] STARTS = new String[10_000];

    private final StringBuilder text;

    /** Creates an empty memo. */
    public Memo() {
        text = new StringBuilder(VALUE_MAX).append(END);
    }

    Memo(final byte[] bytes) {
        this(new String(bytes, ISO_8859_1));
    }

    Memo(final String fields) {
        text = new StringBuilder(fields.length() + 1).append(END).append(fields);
    }

    /** Adds a field, unless there is no value. */
    public Memo add(final int tag, final String value) {
        if (value != null && !value.isEmpty()) {
            text.append(tag).append('=').append(printable(value)).append(END);
        }
        return this;
    }

    /** Adds a non-negative number. */
    public Memo add(final int tag, final long value) {
        text.append(tag).append('=').append(value).append(END);
        return this;
    }

    /** {@return the first value of a tag; null if there is none} */
    public String get(final int tag) {
        return valueAt(find(tag, 0));
    }

    /** {@return the first value of a tag as a number, or 0 if it is absent or not a number} */
    public long number(final int tag) {
        final int start = find(tag, 0);
        long number = 0;
        for (int at = start; start >= 0 && at < text.length() && at - start <= DIGITS_MAX; at++) {
            final char next = text.charAt(at);
            if (next < '0' || next > '9') {
                return next == END ? number : 0;
            }
            number = 10 * number + next - '0';
        }
        return 0;
    }

    /** {@return the original text of a client order id, from the memo or else decoded from the id itself} */
    public String nameOf(final UUID id) {
        for (int at = find(CL_ORD_ID, 0); at >= 0; at = find(CL_ORD_ID, at)) {
            final String name = valueAt(at);
            if (name != null && ClientIds.isName(name) && ClientIds.of(name).equals(id)) {
                return name;
            }
        }
        return ClientOrderId.text(id);
    }

    /** Returns an order's attributes, with those that this memo has in place of the earlier values. */
    String attributes(final String earlier) {
        if (text.indexOf(END + "906") < 0 && text.indexOf(END + "907") < 0) {
            return earlier;
        }
        final Memo before = new Memo(earlier);
        final Memo merged = new Memo();
        for (int tag = FIRST_ATTRIBUTE; tag <= LAST_ATTRIBUTE; tag++) {
            final String value = get(tag);
            merged.add(tag, value == null ? before.get(tag) : value);
        }
        return merged.text.substring(1);
    }

    /** {@return the encoded memo, to be attached to a command} */
    public byte[] bytes() {
        return text.substring(1).getBytes(ISO_8859_1);
    }

    /**
     * {@return the text, truncated to the maximum length, with a question mark for each unprintable or non-ASCII
     * character}
     */
    public static String printable(final String value) {
        int valid = 0;
        while (valid < value.length() && isPrintable(value.charAt(valid))) {
            valid++;
        }
        if (valid == value.length() && valid <= VALUE_MAX) {
            return value;
        }
        final char[] chars = value.substring(0, Math.min(value.length(), VALUE_MAX)).toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = isPrintable(chars[i]) ? chars[i] : '?';
        }
        return new String(chars);
    }

    private static boolean isPrintable(final char character) {
        return character >= ' ' && character <= '~';
    }

    private int find(final int tag, final int from) {
        if (text.length() == 1) {
            return -1;
        }
        final String start = startOf(tag);
        final int at = text.indexOf(start, from);
        return at < 0 ? at : at + start.length();
    }

    private static String startOf(final int tag) {
        final String known = tag < STARTS.length ? STARTS[tag] : null;
        final String start = known == null ? END + Integer.toString(tag) + '=' : known;
        if (known == null && tag < STARTS.length) {
            STARTS[tag] = start;
        }
        return start;
    }

    private String valueAt(final int at) {
        final int end = at < 0 ? at : text.indexOf("" + END, at);
        return end > at ? printable(text.substring(at, end)) : null;
    }
}
