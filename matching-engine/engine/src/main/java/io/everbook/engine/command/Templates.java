package io.everbook.engine.command;

import io.everbook.api.internal.Template;
import io.everbook.engine.session.Role;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.ProtectMarketMakerDecoder;

/** What the schema states about each command, in arrays that are indexed by template id. */
public final class Templates {
    private static final int COUNT = Template.LAST_COMMAND_ID + 1;
    private static final int[] BLOCK_LENGTHS = new int[COUNT];
    private static final int[] BLOCK_LENGTHS_1 = new int[COUNT];
    private static final int[] ROLES = new int[COUNT];
    private static final int[] LOGIC_VERSIONS = new int[COUNT];
    private static final boolean[] FROM_LOG = new boolean[COUNT];
    private static final boolean[] FROM_SITE = new boolean[COUNT];
    private static final boolean[] UNCOUNTED = new boolean[COUNT];
    private static final boolean[] TAKES_MEMO = new boolean[COUNT];
    private static final boolean[] REPLICATED = new boolean[COUNT];
    /** Indexed by the lowest two bits of the template id. */
    private static final long[] PLAIN_HEADERS = new long[4];

    static {
        for (final Template command : Template.COMMANDS) {
            if (!command.outsideEngine()) {
                add(command);
            }
        }
        for (int id = NewOrderDecoder.TEMPLATE_ID; id <= AmendOrderDecoder.TEMPLATE_ID; id++) {
            PLAIN_HEADERS[id & 3] = (long) NewOrderDecoder.SCHEMA_VERSION << 48 | (long) NewOrderDecoder.SCHEMA_ID << 32
                | id << 16 | BLOCK_LENGTHS[id];
        }
    }

    private Templates() {
    }

    /**
     * Returns the message header of a plain order, cancel or amend as one long. For any other template, the result
     * never matches its header.
     */
    static long plainHeader(final int templateId) {
        return PLAIN_HEADERS[templateId & 3];
    }

    /** Whether the schema has a command of that template. */
    public static boolean isKnown(final int templateId) {
        return templateId < COUNT && BLOCK_LENGTHS[templateId] > 0;
    }

    /** Whether a logic version has a command. An id that this build does not know needs no particular version. */
    public static boolean existsAt(final int templateId, final int logicVersion) {
        return logicVersion >= logicVersion(templateId);
    }

    /**
     * Returns the block length at a schema version, without the fields of later versions, or 0 for an unknown template.
     */
    public static int blockLength(final int templateId, final int version) {
        return templateId >= COUNT ? 0 : (version == 1 ? BLOCK_LENGTHS_1 : BLOCK_LENGTHS)[templateId];
    }

    /** {@return the bit set of the roles that may send the command, or 0 if no session may} */
    public static int roles(final int templateId) {
        return ROLES[templateId];
    }

    /** Whether it is an administrative command, which sessions other than traders send. */
    public static boolean administers(final int templateId) {
        return isKnown(templateId) && ROLES[templateId] != 0 && (ROLES[templateId] & Role.TRADER) == 0;
    }

    /** Whether it is a trader's command that an operator can also send for another session's orders. */
    public static boolean targetsOrders(final int templateId) {
        return templateId == MassCancelDecoder.TEMPLATE_ID || templateId == ProtectMarketMakerDecoder.TEMPLATE_ID;
    }

    /** Whether a memo may follow the block, which applies to a trader's numbered commands and to GatewayRemark. */
    public static boolean takesMemo(final int templateId) {
        return isKnown(templateId) && TAKES_MEMO[templateId];
    }

    /** {@return the first logic version that has the command, or 0 for an unknown template} */
    public static int logicVersion(final int templateId) {
        return templateId >= COUNT ? 0 : LOGIC_VERSIONS[templateId];
    }

    /** Whether only a replicated exchange has the command. */
    public static boolean needsReplication(final int templateId) {
        return isKnown(templateId) && REPLICATED[templateId];
    }

    /** Whether only the log may generate the command. */
    public static boolean isFromLog(final int templateId) {
        return isKnown(templateId) && FROM_LOG[templateId];
    }

    /** Whether only a site's own connection may send the command. */
    public static boolean isFromSite(final int templateId) {
        return isKnown(templateId) && FROM_SITE[templateId];
    }

    /** Unknown commands use a command number too, so that a newer client can continue after the reject. */
    public static boolean isCounted(final int templateId) {
        return templateId >= COUNT || !UNCOUNTED[templateId];
    }

    private static void add(final Template command) {
        final int id = command.id();
        BLOCK_LENGTHS[id] = command.blockLength();
        BLOCK_LENGTHS_1[id] = command.firstBlockLength();
        ROLES[id] = Role.bitsOf(command.senders());
        LOGIC_VERSIONS[id] = command.logicVersion();
        FROM_LOG[id] = "LOG".equals(command.senders());
        FROM_SITE[id] = "SITE".equals(command.senders());
        UNCOUNTED[id] = command.unnumbered() || ROLES[id] == 0;
        TAKES_MEMO[id] = command.memo() || (ROLES[id] & Role.TRADER) != 0 && !UNCOUNTED[id];
        REPLICATED[id] = command.replicated();
    }
}
