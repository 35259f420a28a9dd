package io.everbook.gateway.binary;

import io.everbook.api.internal.CustomerCommands;
import io.everbook.engine.command.Templates;
import io.everbook.protocol.CustomerLogonDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Checks the form of a customer's message. The engine checks the values. It allocates only to describe a fault. */
final class MessageCheck {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private MessageCheck() {
    }

    /** Returns why a message is not a command that customers may send, or null if it is one. */
    static String commandFault(final DirectBuffer buffer, final int offset, final int length) {
        final int template = length < HEADER ? 0 : templateId(buffer, offset);
        if (length >= HEADER && !CustomerCommands.includes(template)) {
            return "the template " + template + " is not a command for customers";
        }
        final String fault =
            formFault(buffer, offset, length, Templates.blockLength(template, MessageHeaderDecoder.SCHEMA_VERSION));
        return fault != null ? fault : paddingFault(buffer, offset + HEADER, CustomerCommands.padding(template));
    }

    /** Returns why a message is not a CustomerLogon, or null if it is one. */
    static String logonFault(final DirectBuffer buffer, final int offset, final int length) {
        if (length >= HEADER && templateId(buffer, offset) != CustomerLogonDecoder.TEMPLATE_ID) {
            return "the first message must be a CustomerLogon";
        }
        final String fault = formFault(buffer, offset, length, CustomerLogonDecoder.BLOCK_LENGTH);
        return fault != null ? fault : paddingFault(buffer, offset + HEADER,
            new int[] {CustomerLogonDecoder.pad1EncodingOffset(), CustomerLogonDecoder.pad1EncodingLength()});
    }

    static int templateId(final DirectBuffer buffer, final int offset) {
        return buffer.getChar(offset + MessageHeaderDecoder.templateIdEncodingOffset(), LITTLE_ENDIAN);
    }

    private static String formFault(final DirectBuffer buffer, final int offset, final int length, final int block) {
        if (length < HEADER) {
            return "a message of " + length + " bytes is shorter than its header";
        }
        final int schema = buffer.getChar(offset + MessageHeaderDecoder.schemaIdEncodingOffset(), LITTLE_ENDIAN);
        final int version = buffer.getChar(offset + MessageHeaderDecoder.versionEncodingOffset(), LITTLE_ENDIAN);
        if (schema != MessageHeaderDecoder.SCHEMA_ID || version != MessageHeaderDecoder.SCHEMA_VERSION) {
            return "the schema must be " + MessageHeaderDecoder.SCHEMA_ID + " in version "
                + MessageHeaderDecoder.SCHEMA_VERSION + ", but is " + schema + " in version " + version;
        }
        final int stated = buffer.getChar(offset + MessageHeaderDecoder.blockLengthEncodingOffset(), LITTLE_ENDIAN);
        return stated == block && length == HEADER + block ? null
            : "the template " + templateId(buffer, offset) + " has a block of " + block + " bytes, but the header"
                + " states " + stated + " and the packet holds " + (length - HEADER);
    }

    private static String paddingFault(final DirectBuffer buffer, final int block, final int[] ranges) {
        for (int i = 0; i < ranges.length; i += 2) {
            for (int at = ranges[i]; at < ranges[i] + ranges[i + 1]; at++) {
                if (buffer.getByte(block + at) != 0) {
                    return "the padding at offset " + at + " of the block must be 0";
                }
            }
        }
        return null;
    }
}
