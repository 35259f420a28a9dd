package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.api.internal.Template;
import io.everbook.protocol.DefineKeyDecoder;
import io.everbook.protocol.JournalRecordDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.SetHolidaysDecoder;
import org.agrona.DirectBuffer;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.otf.OtfMessageDecoder;
import uk.co.real_logic.sbe.xml.IrGenerator;
import uk.co.real_logic.sbe.xml.MessageSchema;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Decodes any message by the SBE schema that is packaged with the codecs, so that new messages need no code here. Not
 * thread-safe.
 */
final class Schema {
    private static final String RESOURCE = "everbook.xml";
    private static final String HEADER = "header";
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FieldCollector collector = new FieldCollector();
    private final Ir ir;

    private Schema(final Ir ir) {
        this.ir = ir;
    }

    static Schema load() {
        try (InputStream stream = MessageHeaderDecoder.class.getResourceAsStream(RESOURCE)) {
            final MessageSchema schema = XmlSchemaParser.parse(
                stream, ParserOptions.builder().stopOnError(true).suppressOutput(true).build());
            return new Schema(new IrGenerator().generate(schema));
        } catch (final IOException e) {
            throw new EverbookException("cannot read the schema: " + e, e);
        } catch (final Exception e) {
            throw new EverbookException("cannot parse the schema: " + e, e);
        }
    }

    /** Decodes a message, whose offset and length include its header. An unknown message becomes raw bytes. */
    DecodedMessage message(final DirectBuffer buffer, final int offset, final int length) {
        final List<Token> tokens = tokensOf(buffer, offset, length);
        if (tokens == null) {
            return unknown(buffer, offset, length);
        }
        final Map<String, Object> fields =
            fields(tokens, buffer, offset + HEADER_LENGTH, header.version(), header.blockLength());
        if (header.templateId() == DefineKeyDecoder.TEMPLATE_ID) {
            nameFurtherRights(fields);
        }
        if (header.templateId() == SetHolidaysDecoder.TEMPLATE_ID && fields.get("days") instanceof List<?> days) {
            fields.put("days", days.stream().map(day -> LocalDate.ofEpochDay((Long) day).toString()).toList());
        }
        return new DecodedMessage(tokens.get(0).name(), fields);
    }

    /** Moves the rights that DefineKey carries in its former padding to the others. */
    private static void nameFurtherRights(final Map<String, Object> fields) {
        for (final KeyRight right : List.of(KeyRight.CUSTODY, KeyRight.WITHDRAW, KeyRight.ENROL, KeyRight.PRICES)) {
            final long bit = right.bit() >>> Byte.SIZE;
            if (fields.get("pad1") instanceof Long further && (further & bit) != 0
                && fields.get("rights") instanceof List<?> names) {
                fields.put("rights",
                    Stream.concat(names.stream(), Stream.of(right.name().toLowerCase(Locale.ROOT))).toList());
                fields.put("pad1", further & ~bit);
            }
        }
    }

    /** Decodes the header of the journal record that starts at the offset. */
    Map<?, ?> recordHeader(final DirectBuffer buffer, final int offset) {
        final List<Token> tokens = ir.getMessage(JournalRecordDecoder.TEMPLATE_ID);
        return (Map<?, ?>) fields(tokens, buffer, offset, ir.version(), JournalRecordDecoder.BLOCK_LENGTH).get(HEADER);
    }

    /**
     * Returns the distinct field paths of all commands and events, without padding. Fields of later releases come last,
     * so that existing CSV columns keep their positions.
     */
    Set<String> messageFields() {
        final Set<String> paths = new LinkedHashSet<>();
        final PathCollector collected = new PathCollector(paths);
        Stream.concat(Template.COMMANDS.stream(), Template.EVENTS.stream())
            .sorted(Comparator.comparingInt(Schema::columnRank).thenComparingInt(Template::id))
            .forEach(template -> collected.collect(ir.getMessage(template.id())));
        // The reserved part of a balance has the name that padding has in headers.
        paths.add("reserved");
        return paths;
    }

    /** Newer messages add their columns after the existing ones. Logic versions 3 to 6 were released together. */
    private static int columnRank(final Template template) {
        final int version = template.logicVersion();
        return version >= 3 && version <= 6 ? 3 : version;
    }

    /** Returns the names of the selected commands by template id. */
    Map<Integer, String> commands(final IntPredicate wanted) {
        final Map<Integer, String> names = namesById(Template.COMMANDS);
        names.keySet().removeIf(id -> !wanted.test(id));
        return names;
    }

    /** Returns the names of either all events or all commands. */
    Set<String> messageNames(final boolean events) {
        return new LinkedHashSet<>(namesById(events ? Template.EVENTS : Template.COMMANDS).values());
    }

    private Map<Integer, String> namesById(final List<Template> templates) {
        final Map<Integer, String> names = new TreeMap<>();
        templates.forEach(template -> names.put(template.id(), ir.getMessage(template.id()).get(0).name()));
        return names;
    }

    private List<Token> tokensOf(final DirectBuffer buffer, final int offset, final int length) {
        if (length < HEADER_LENGTH) {
            return null;
        }
        header.wrap(buffer, offset);
        final List<Token> tokens = ir.getMessage(header.templateId());
        final boolean known = tokens != null && header.schemaId() == ir.id() && header.version() >= 1
            && isLongEnough(tokens) && length == HEADER_LENGTH + header.blockLength();
        return known ? tokens : null;
    }

    /** Whether the block holds every field that a message of its version has; a later version's may hold more. */
    private boolean isLongEnough(final List<Token> tokens) {
        int end = 0;
        for (int i = 1; i < tokens.size(); i++) {
            final Token token = tokens.get(i);
            if (token.signal() == Signal.BEGIN_FIELD && token.version() <= header.version()) {
                end = tokens.get(i + 1).offset() + tokens.get(i + 1).encodedLength();
            }
        }
        return header.blockLength() >= end;
    }

    private Map<String, Object> fields(
        final List<Token> tokens,
        final DirectBuffer buffer,
        final int offset,
        final int version,
        final int blockLength) {
        OtfMessageDecoder.decode(buffer, offset, version, blockLength, tokens, collector);
        return collector.fields();
    }

    private static DecodedMessage unknown(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("length", (long) length);
        fields.put("bytes", HexFormat.of().formatHex(bytes));
        return new DecodedMessage(DecodedMessage.UNKNOWN, fields);
    }
}
