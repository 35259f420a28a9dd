import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A build step: generates both directions of the journal's stored format 3 from one table and the schema's codecs. See
 * {@code ShapeCodec}. Stored journals depend on every rule, so a change needs a new format number.
 *
 * <p>A rule names the first field of an 8-byte word, and says how the word relates to a prediction:
 * <pre>
 *   =  it equals the prediction, and is not stored       ^  it is stored XORed with the prediction
 *   -  it is stored as the prediction minus the word     +  it is stored as the word minus the prediction
 *   ~  it is XORed, and its halves are swapped           /  it is XORed, and its highest bit moves to the lowest
 * </pre>
 * A word without a rule is stored as it is. In a prediction, {@code {record.timeNs}} is a word of the record's header,
 * {@code {own.price}} an earlier word of the same message, and {@code {other.price}} a word of the message that the
 * shape refers to. A name that ends in 2 is the field's second word.
 */
public final class GenerateShapes {
    private static final Pattern WORD = Pattern.compile("\\{(\\w+)\\.(\\w+)}");
    private static final int HEADER = 8;
    private static final int RECORD_HEADER = 64;
    private static final String PARTITION = "({command.session} >>> 32 << 48)";

    private static final String COMMAND = "sendTimeNs - {record.timeNs}\n";
    private static final String EVENT = """
        sequence = {record.sequence}
        timeNs = {record.timeNs}
        executionId = executionId
        """;
    private static final String RESPONSE = EVENT + """
        previousSequence - {record.sequence}
        session = {command.session} ^ TERMINAL ^ last
        commandNumber = {command.commandNumber}
        """;
    /** An event of the order that the first event has accepted or amended. */
    private static final String OF_TAKER = EVENT + """
        eventNumber + {other.eventNumber}
        previousSequence = {record.sequence}
        session = {command.session} ^ last
        orderId = {other.orderId}
        clientOrderId = {other.clientOrderId}
        clientOrderId2 = {other.clientOrderId2}
        instrument ~ {command.instrument}
        """;
    /** A response about the order that a cancel or an amend names. */
    private static final String OF_NAMED = RESPONSE + """
        orderId ^ {command.orderId} | PARTITION
        clientOrderId ^ {command.clientOrderId}
        clientOrderId2 ^ {command.clientOrderId2}
        instrument ~ {command.instrument}
        """;

    /** A shape's tag is its position in this list. */
    private static final List<Shape> SHAPES = List.of(
        new Shape("NewOrder", "NewOrder", null, COMMAND),
        new Shape("CancelOrder", "CancelOrder", null, COMMAND),
        new Shape("AmendOrder", "AmendOrder", null, COMMAND + "price / 0\nquantity / 0\n"),
        new Shape("Accepted", "OrderAccepted", "NewOrder", RESPONSE + """
            orderId ^ PARTITION
            clientOrderId = {other.clientOrderId}
            clientOrderId2 = {other.clientOrderId2}
            price = {other.price}
            quantity = {other.quantity}
            instrument = {command.instrument} | {other.side} << 32
            account ^ {other.side} >>> 32
            """),
        new Shape("Cancelled", "OrderCancelled", null, OF_NAMED),
        new Shape("Amended", "OrderAmended", null, OF_NAMED + "leavesQuantity - {own.quantity}\n"),
        new Shape("Rejected", "CommandRejected", null, RESPONSE + """
            clientOrderId ^ {command.clientOrderId}
            clientOrderId2 ^ {command.clientOrderId2}
            commandTemplate ^ {command.instrument} << 32
            """),
        new Shape("Taken", "OrderExecuted", "OrderAccepted", OF_TAKER + """
            price ^ {other.price}
            executedQuantity = {other.quantity} - {own.leavesQuantity}
            """),
        new Shape("Made", "OrderExecuted", "OrderExecuted", EVENT + """
            previousSequence - {record.sequence}
            session ^ {command.session} ^ last
            tradeId = {other.tradeId}
            orderId - {other.orderId}
            price = {other.price}
            quantity = {other.quantity}
            instrument = {other.instrument} ^ OTHER_SIDE
            """),
        new Shape("Settled", "FillSettled", "OrderExecuted", EVENT + """
            eventNumber = {other.eventNumber} + 1
            previousSequence = {record.sequence}
            session = {other.session} ^ last
            tradeId = {other.tradeId}
            orderId = {other.orderId}
            """),
        new Shape("Expired", "OrderExpired", "OrderAccepted", OF_TAKER + """
            price = {other.price}
            executedQuantity = {other.quantity} - {own.quantity}
            """));

    private static final String CLASS = """
        package io.everbook.format;

        import static io.everbook.format.ShapeWords.LOWEST_NIBBLE;
        import static io.everbook.format.ShapeWords.NONE;
        import static io.everbook.format.ShapeWords.get;
        import static io.everbook.format.ShapeWords.put;
        import static io.everbook.format.ShapeWords.putSizes;
        import static io.everbook.format.ShapeWords.total;
        import static org.agrona.UnsafeApi.getLong;
        import static org.agrona.UnsafeApi.putLong;

        /**
         * Generated by GenerateShapes. Each method converts the message at an address, and returns the position after
         * its stored form, or {@link ShapeWords#NONE}.
         */
        final class Shapes {
            private static final long TERMINAL = 1L << 48;
            /** Turns a buyer into a seller, and a taker into a maker. */
            private static final long OTHER_SIDE = 0x0303L << 32;
        %s
            private Shapes() {
            }
        %s}
        """;

    private static final Map<String, String> SOURCES = new LinkedHashMap<>();
    private static Path codecs;

    private GenerateShapes() {
    }

    /** The arguments are the directories of the generated codecs and of the result. */
    public static void main(final String[] args) throws Exception {
        codecs = Path.of(args[0], "io/everbook/protocol");
        final StringBuilder constants = new StringBuilder();
        final StringBuilder methods = new StringBuilder();
        for (final Shape shape : SHAPES) {
            constants.append("""
                    static final int %1$s = %2$d;
                    static final int %1$s_LENGTH = %3$d;
                """.formatted(shape.constant(), SHAPES.indexOf(shape), shape.length()));
            methods.append(shape.writer()).append(shape.reader());
        }
        final Path file = Path.of(args[1], "io/everbook/format/Shapes.java");
        final String source = CLASS.formatted(constants, methods);
        if (!Files.exists(file) || !Files.readString(file).equals(source)) {
            Files.writeString(Files.createDirectories(file.getParent()).resolve(file.getFileName()), source);
        }
    }

    /** Returns null if the codec has no such field. */
    private static Integer member(final String codec, final String name) {
        final Matcher value = Pattern.compile(" int " + name + "(?: =|EncodingOffset\\(\\)\\s+\\{\\s+return) (\\d+);")
            .matcher(SOURCES.computeIfAbsent(codec, GenerateShapes::decoder));
        return value.find() ? Integer.valueOf(value.group(1)) : null;
    }

    /** The codecs are compiled together with the result, so their sources are read. */
    private static String decoder(final String codec) {
        try {
            return Files.readString(codecs.resolve(codec + "Decoder.java"));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static boolean isCommand(final String message) {
        return message.endsWith("Order");
    }

    private static int offset(final String message, final String field) {
        final String name = field.replaceFirst("2$", "");
        final Integer own = member(message, name);
        final Integer offset = own != null ? own : member(isCommand(message) ? "CommandHeader" : "EventHeader", name);
        if (offset == null || offset % Long.BYTES != 0) {
            throw new IllegalStateException("no word of " + message + " begins with " + field);
        }
        return HEADER + offset + (name.equals(field) ? 0 : Long.BYTES);
    }

    private record Word(String address, char relation, String prediction) {
        String stored() {
            return switch (relation) {
                case '-' -> "(%2$s) - getLong(%1$s)";
                case '+' -> "getLong(%1$s) - (%2$s)";
                case '~' -> "Long.rotateLeft(getLong(%1$s) ^ (%2$s), 32)";
                case '/' -> "Long.rotateLeft(getLong(%1$s) ^ (%2$s), 1)";
                default -> "getLong(%1$s) ^ (%2$s)";
            };
        }

        String restored() {
            return switch (relation) {
                case '=' -> "%2$s";
                case '-' -> "(%2$s) - %1$s";
                case '+' -> "%1$s + (%2$s)";
                case '~' -> "Long.rotateRight(%1$s, 32) ^ (%2$s)";
                case '/' -> "Long.rotateRight(%1$s, 1) ^ (%2$s)";
                default -> "%1$s ^ (%2$s)";
            };
        }
    }

    private record Shape(String name, String message, String other, String rules) {
        String constant() {
            return name.replaceAll("(?<=.)(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
        }

        int length() {
            return HEADER + member(message, "BLOCK_LENGTH");
        }

        /** A command also carries the words of the record's header that the fixed part lacks. */
        List<Word> words() {
            final Map<Integer, Word> byOffset = new LinkedHashMap<>();
            for (int offset = 0; offset < length(); offset += Long.BYTES) {
                byOffset.put(offset, new Word("own + " + offset, '^', "0"));
            }
            byOffset.put(0, new Word("own", '=', "0x%xL".formatted(
                0x0002_4542_0000_0000L | member(message, "TEMPLATE_ID") << 16 | length() - HEADER)));
            for (final String rule : rules.split("\n")) {
                final String[] parts = rule.split(" ", 3);
                final int offset = offset(message, parts[0]);
                byOffset.put(offset, new Word("own + " + offset, parts[1].charAt(0), resolve(parts[2], offset)));
            }
            final List<Word> words = new ArrayList<>(byOffset.values());
            if (isCommand(message)) {
                for (final String field : List.of("epoch", "logPosition", "connection")) {
                    words.add(new Word("record + " + member("RecordHeader", field), '^', "0"));
                }
            }
            return words;
        }

        /** All commands with a shape have the header of a CancelOrder, and are at least as long. */
        private String resolve(final String prediction, final int ownOffset) {
            return WORD.matcher(prediction.replace("PARTITION", PARTITION)).replaceAll(word -> {
                final String field = word.group(2);
                if (word.group(1).equals("own") && offset(message, field) >= ownOffset) {
                    throw new IllegalStateException(name + " needs " + field + " before it is restored");
                }
                return "getLong(" + switch (word.group(1)) {
                    case "record" -> "record + " + member("RecordHeader", field);
                    case "command" -> "record + " + (RECORD_HEADER + offset("CancelOrder", field));
                    case "own" -> "own + " + offset(message, field);
                    default -> "other + " + offset(other, field);
                } + ")";
            });
        }

        private int sizesLength() {
            return (int) words().stream().filter(word -> word.relation != '=').count() / 2 + 1;
        }

        private String parameters() {
            return "final long record, final long own" + (other == null ? "" : ", final long other")
                + (isCommand(message) ? "" : ", final long executionId");
        }

        /** Every size begins at 8 and loses the zero bytes, which takes the fewest instructions. */
        String writer() {
            final StringBuilder body = new StringBuilder();
            int count = 0;
            for (final Word word : words()) {
                final String value = word.stored().formatted(word.address, word.prediction);
                body.append(word.relation == '=' ? "        wrong |= %s;\n".formatted(value) : """
                            zeros = put(to + %d, %s);
                            sizes -= zeros << %d;
                            to -= zeros;
                    """.formatted(sizesLength() + Long.BYTES * count, value, 4 * ++count));
            }
            return """

                    static long put%s(final long start, %s%s) {
                        long wrong = 0;
                        long sizes = %s + 0x%s0L;
                        long to = start;
                        long zeros;
                %s        putSizes(start, sizes, %d);
                        return wrong == 0 ? to + %d : NONE;
                    }
                """.formatted(name, parameters(), isCommand(message) ? "" : ", final long last", constant(),
                    "8".repeat(count), body, sizesLength(), sizesLength() + Long.BYTES * count);
        }

        /** The caller adds the flag of the last event. */
        String reader() {
            final StringBuilder body = new StringBuilder();
            int count = 0;
            for (final Word word : words()) {
                final String size = "(int) (sizes >>> %d) & LOWEST_NIBBLE".formatted(4 * (count + 1));
                body.append("        putLong(%s, %s);\n".formatted(word.address,
                    word.restored().formatted("get(from, " + size + ")", word.prediction.replace(" ^ last", ""))));
                if (word.relation != '=') {
                    body.append("        from += %s;\n".formatted(size));
                    count++;
                }
            }
            return """

                    static long get%s(final long start, final long limit, %s) {
                        final long sizes = getLong(start) & -1L >>> %d;
                        long from = start + %d;
                        if (%sfrom + total(sizes >>> 4) > limit) {
                            return NONE;
                        }
                %s        return from;
                    }
                """.formatted(name, parameters(), Long.SIZE - Byte.SIZE * sizesLength(), sizesLength(),
                    count % 2 == 0 ? "sizes >>> %d != 0 || ".formatted(4 * count + 4) : "", body);
        }
    }
}
