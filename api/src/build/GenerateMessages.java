import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.w3c.dom.ProcessingInstruction;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;

/**
 * A build step: generates the table of templates, the event dispatcher, the simple command classes and the accessors of
 * reused padding from the schema. The schema's first comment defines the facts that it reads.
 */
public final class GenerateMessages {
    private static final int LAST_COMMAND_ID = 999;
    private static final Pattern FACT = Pattern.compile("logicVersion=\\d+|unnumbered|memo|replicated|outsideEngine"
        + "|customers|generateClass|response=\\w+|(default|name)\\.\\w+=\\w+");
    private static final Pattern PADDING = Pattern.compile("pad\\d");
    private static final Pattern CODEC = Pattern.compile("\\b[A-Z]\\w+(En|De)coder\\b");
    /** The placeholders are the decoders, the cases of the outer switch, and the methods that those call. */
    private static final String DISPATCHER = """
        import io.everbook.protocol.Reason;
        import org.agrona.DirectBuffer;

        /**
         * Decodes events and calls the corresponding method of an {@link EventListener} for each.
         *
         * <p>An event consists of a message header and a fixed-length block, so its length is the header length
         * plus the block length in the header. The events of a record are contiguous. Unknown templates are
         * skipped, so that an older reader can process the events of a newer engine. This class is not thread safe
         * and does not allocate memory after construction.
         */
        public final class EventDispatcher {
            /** Every terminal response has its command's number in the same place. */
            private static final int COMMAND_NUMBER = CommandRejectedDecoder.commandNumberEncodingOffset();
            private static final int FLAGS = EventHeaderDecoder.flagsEncodingOffset();
            private static final int SEQUENCE = EventHeaderDecoder.sequenceEncodingOffset();

        %s
            /** Creates a dispatcher. */
            public EventDispatcher() {
            }

            /**
             * Dispatches every event in a range of bytes.
             *
             * @param buffer the buffer that contains the events.
             * @param offset the offset of the first event's message header.
             * @param length the total length of the events in bytes.
             * @param listener the listener to call.
             */
            public void dispatchAll(
                final DirectBuffer buffer, final int offset, final int length, final EventListener listener) {
                int position = offset;
                while (position < offset + length) {
                    position += dispatch(buffer, position, listener);
                }
            }

            /**
             * Dispatches one event.
             *
             * @param buffer the buffer that contains the event.
             * @param offset the offset of the event's message header.
             * @param listener the listener to call.
             * @return the event's length in bytes, message header included.
             */
            public int dispatch(final DirectBuffer buffer, final int offset, final EventListener listener) {
                final long header = buffer.getLong(offset, MessageHeaderDecoder.BYTE_ORDER);
                final int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
                final int length = (char) header;
                final int templateId = (char) (header >>> Character.SIZE);
                final int version = (int) (header >>> 3 * Character.SIZE);
                // The usual events come first, which saves two jumps that the CPU often mispredicts.
                // The events of a trade are never responses.
                if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
                    listener.onOrderAccepted(orderAccepted.wrap(buffer, block, length, version));
                } else if (templateId == OrderExecutedDecoder.TEMPLATE_ID) {
                    listener.onOrderExecuted(orderExecuted.wrap(buffer, block, length, version));
                    return MessageHeaderDecoder.ENCODED_LENGTH + length;
                } else if (templateId == FillSettledDecoder.TEMPLATE_ID) {
                    listener.onFillSettled(fillSettled.wrap(buffer, block, length, version));
                    return MessageHeaderDecoder.ENCODED_LENGTH + length;
                } else if (templateId == OrderCancelledDecoder.TEMPLATE_ID) {
                    listener.onOrderCancelled(orderCancelled.wrap(buffer, block, length, version));
                } else {
                    dispatchOther(templateId, buffer, block, length, version, listener);
                }
                if (length >= COMMAND_NUMBER + Long.BYTES
                    && EventFlagsDecoder.terminal(buffer.getByte(block + FLAGS))) {
                    listener.onCommandDecided(
                        buffer.getLong(block + COMMAND_NUMBER, CommandRejectedDecoder.BYTE_ORDER),
                        templateId == CommandRejectedDecoder.TEMPLATE_ID ? commandRejected.reason() : Reason.NONE,
                        buffer.getLong(block + SEQUENCE, EventHeaderDecoder.BYTE_ORDER));
                }
                return MessageHeaderDecoder.ENCODED_LENGTH + length;
            }

            private void dispatchOther(
                final int templateId, final DirectBuffer buffer, final int block, final int length, final int version,
                final EventListener listener) {
                switch (templateId / 10) {
        %s        }
            }
        %s}
        """;

    private final Element schema;
    private final List<Message> messages;
    private final List<Message> commands;
    private final List<Message> events;
    private final Map<String, String> sources = new TreeMap<>();

    private record Message(Element element, String name, int id, Map<String, String> facts) {
        boolean is(final String fact) {
            return facts.containsKey(fact);
        }

        String required(final String fact) {
            check(is(fact), name + " must state its " + fact + " in <?everbook ...?>");
            return facts.get(fact);
        }
    }

    /** A setter of a command class, with the statement that encodes its value. */
    private record Property(String name, String description, String type, String initial, String encoding) {
    }

    private GenerateMessages(final Element schema) {
        this.schema = schema;
        messages = elements(schema, "sbe:message").map(GenerateMessages::message).toList();
        commands = messages.stream().filter(message -> message.id < 100 || message.id >= 500).toList();
        events = messages.stream().filter(message -> message.id >= 100 && message.id < 200).toList();
    }

    /** The arguments are the schema, the directory for the sources, and the file for the customers' schema. */
    public static void main(final String[] args) throws Exception {
        final GenerateMessages generator = new GenerateMessages(DocumentBuilderFactory.newInstance()
            .newDocumentBuilder().parse(Path.of(args[0]).toFile()).getDocumentElement());
        generator.addTemplates();
        generator.addDispatcher();
        generator.addNamedFields();
        generator.addCustomerCommands();
        generator.commands.stream().filter(command -> command.is("generateClass")).forEach(generator::addCommand);
        generator.write(Path.of(args[1], "io/everbook/api"));
        generator.writeCustomerSchema(Path.of(args[2]));
    }

    private static Message message(final Element element) {
        final String name = element.getAttribute("name");
        final int id = Integer.parseInt(element.getAttribute("id"));
        check(id <= LAST_COMMAND_ID, name + " has the id " + id + ", which is above " + LAST_COMMAND_ID);
        final Map<String, String> facts = new TreeMap<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof ProcessingInstruction instruction) {
                for (final String fact : instruction.getData().trim().split("\\s+")) {
                    check(FACT.matcher(fact).matches(), name + " states '" + fact + "'; expected " + FACT);
                    facts.put(fact.split("=")[0], fact.substring(fact.indexOf('=') + 1));
                }
            }
        }
        return new Message(element, name, id, facts);
    }

    private void addTemplates() {
        add("internal/Template", """
            import java.util.List;

            /**
             * What the schema states about a command or an event.
             *
             * @param id the template id.
             * @param logicVersion the first logic version that has the message.
             * @param blockLength the length of the block in bytes.
             * @param firstBlockLength the length of the block under a header of schema version 1.
             * @param senders the roles that may send a command, separated by spaces; empty for an event.
             * @param unnumbered whether the command has no number although a session sends it.
             * @param memo whether a memo may follow the command although no trader sends it.
             * @param replicated whether only a replicated exchange has the command.
             * @param outsideEngine whether the engine neither accepts nor publishes the message.
             */
            public record Template(
                int id, int logicVersion, int blockLength, int firstBlockLength, String senders, boolean unnumbered,
                boolean memo, boolean replicated, boolean outsideEngine) {
                /** The highest id that a command can have. */
                public static final int LAST_COMMAND_ID = %s;

                /** Every command. */
                public static final List<Template> COMMANDS = List.of(%s);

                /** Every event and signal. */
                public static final List<Template> EVENTS = List.of(%s);
            }
            """.formatted(LAST_COMMAND_ID,
            join(commands, ",", command -> template(command, command.required("logicVersion"))),
            join(events, ",", event -> template(event, event.facts.getOrDefault("logicVersion", "1")))));
    }

    private static String template(final Message message, final String logicVersion) {
        final String codec = message.name + "Decoder.";
        final String firstBlockLength = elements(message.element, "field")
            .filter(field -> field.hasAttribute("sinceVersion"))
            .map(field -> field.getAttribute("name") + "EncodingOffset()").findFirst().orElse("BLOCK_LENGTH");
        return "\n        new Template(%s, %s, %sBLOCK_LENGTH, %s,\n            \"%s\", %b, %b, %b, %b)".formatted(
            message.id, logicVersion, codec, codec + firstBlockLength, message.element.getAttribute("semanticType"),
            message.is("unnumbered"), message.is("memo"), message.is("replicated"), message.is("outsideEngine"));
    }

    private void addCustomerCommands() {
        add("internal/CustomerCommands", """
            import java.util.stream.IntStream;

            /** The commands that a binary gateway accepts from customers. */
            public final class CustomerCommands {
                private static final int[][] PADDING = IntStream.rangeClosed(0, Template.LAST_COMMAND_ID)
                    .mapToObj(CustomerCommands::listPadding).toArray(int[][]::new);

                private CustomerCommands() {
                }

                /** Whether customers may send a command. */
                public static boolean includes(final int templateId) {
                    return templateId < PADDING.length && PADDING[templateId] != null;
                }

                /** Returns the offset and length of each unused field in the block of such a command. */
                public static int[] padding(final int templateId) {
                    return PADDING[templateId];
                }

                private static int[] listPadding(final int templateId) {
                    return switch (templateId) {%s
                        default -> null;
                    };
                }
            }
            """.formatted(join(commands.stream().filter(command -> command.is("customers")).toList(), "", command ->
            "\n            case %s -> new int[] {%s};".formatted(command.id, String.join(",", padding(command))))));
    }

    private List<String> padding(final Message message) {
        final List<String> ranges = new ArrayList<>();
        final String range = "\n                %1$s%2$sDecoder.%3$sEncodingOffset(), %2$sDecoder.%3$sEncodingLength()";
        for (final Element field : elements(message.element, "field").toList()) {
            final String name = field.getAttribute("name");
            final String type = field.getAttribute("type");
            if (PADDING.matcher(name).matches() && !message.is("name." + name)) {
                ranges.add(range.formatted("", message.name, name));
            }
            types("composite", type).flatMap(composite -> elements(composite, "type"))
                .map(member -> member.getAttribute("name")).filter(member -> member.startsWith("reserved"))
                .forEach(member -> ranges.add(range.formatted(message.name + "Decoder." + name + "EncodingOffset() + ",
                    Character.toUpperCase(type.charAt(0)) + type.substring(1), member)));
        }
        return ranges;
    }

    /** Reduces the schema in memory, so this is the last step. */
    private void writeCustomerSchema(final Path file) throws IOException, TransformerException {
        messages.stream().filter(message -> !message.is("customers") && !events.contains(message))
            .forEach(message -> schema.removeChild(message.element));
        final Element types = elements(schema, "types").findFirst().orElseThrow();
        for (List<Element> unused = unusedTypes(types); !unused.isEmpty(); unused = unusedTypes(types)) {
            unused.forEach(types::removeChild);
        }
        final StringWriter text = new StringWriter();
        TransformerFactory.newInstance().newTransformer().transform(new DOMSource(schema), new StreamResult(text));
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.toString().replaceAll("(?s)<!--.*?-->|<\\?everbook .*?\\?>", "")
            .replaceFirst("\\?>", "?>\n").replaceAll("\n\\s*\n", "\n") + "\n");
    }

    private List<Element> unusedTypes(final Element types) {
        final Set<String> used = elements(schema, "*")
            .flatMap(user -> Stream.of(user.getAttribute("type"), user.getAttribute("encodingType")))
            .collect(Collectors.toSet());
        return elements(types, "*").filter(type -> type.getParentNode() == types
            && !used.contains(type.getAttribute("name")) && !"messageHeader".equals(type.getAttribute("name")))
            .toList();
    }

    /** One method handles ten template ids, which keeps it below the JIT compiler's size limit for inlining. */
    private void addDispatcher() {
        final List<Message> published = events.stream().filter(event -> !event.is("outsideEngine")).toList();
        final Map<Integer, List<Message>> groups = published.stream()
            .collect(Collectors.groupingBy(event -> event.id / 10, TreeMap::new, Collectors.toList()));
        final List<Integer> tens = List.copyOf(groups.keySet());
        add("EventDispatcher", DISPATCHER.formatted(
            join(published, "", event ->
                "    private final %1$sDecoder %2$s = new %1$sDecoder();\n".formatted(event.name, lower(event.name))),
            join(tens, "", ("            case %1$s -> dispatchFrom%1$s0(templateId, buffer, block, length, version,"
                + " listener);\n")::formatted),
            join(tens, "", ten -> dispatchMethod(ten, groups.get(ten)))));
    }

    private static String dispatchMethod(final int ten, final List<Message> group) {
        return """

                private void dispatchFrom%s0(
                    final int templateId, final DirectBuffer buffer, final int block, final int length,
                    final int version, final EventListener listener) {
                    switch (templateId) {
            %s        }
                }
            """.formatted(ten, join(group, "", event -> """
                        case %1$sDecoder.TEMPLATE_ID ->
                            listener.on%1$s(%2$s.wrap(buffer, block, length, version));
            """.formatted(event.name, lower(event.name))));
    }

    private void addNamedFields() {
        add("internal/NamedFields", """

            /** Reads and writes the fields that were released as padding and now carry data, under meaningful names. */
            public final class NamedFields {
                private NamedFields() {
                }
            %s}
            """.formatted(join(messages, "", GenerateMessages::accessors)));
    }

    private static String accessors(final Message message) {
        return join(message.facts.keySet().stream().filter(fact -> fact.startsWith("name.")).toList(), "",
            fact -> accessors(message, fact.substring("name.".length()), message.facts.get(fact)));
    }

    private static String accessors(final Message message, final String field, final String name) {
        final boolean isByte = elements(message.element, "field")
            .anyMatch(any -> field.equals(any.getAttribute("name")) && "pad8".equals(any.getAttribute("type")));
        return """

                /**
                 * {@return the value of {@code %3$s}}
                 *
                 * @param message the message.
                 */
                public static %4$s %2$s(final %1$sDecoder message) {
                    return message.%3$s();
                }

                /**
                 * Sets {@code %3$s}.
                 *
                 * @param message the message.
                 * @param %2$s the value.
                 * @return the message.
                 */
                public static %1$sEncoder %2$s(final %1$sEncoder message, final %4$s %2$s) {
                    message.%3$s(%2$s);
                    return message;
                }
            """.formatted(message.name, name, PADDING.matcher(field).matches() ? field : "header()." + field,
            isByte ? "short" : "int");
    }

    private void addCommand(final Message command) {
        final List<Property> properties = elements(command.element, "field").skip(1)
            .filter(field -> !PADDING.matcher(field.getAttribute("name")).matches())
            .flatMap(field -> properties(command, field)).toList();
        command.facts.keySet().stream().filter(fact -> fact.startsWith("default.")).forEach(fact ->
            check(properties.stream().anyMatch(property -> fact.equals("default." + property.name)),
                command.name + " states " + fact + ", but has no such field"));
        add(command.name, """
            import org.agrona.MutableDirectBuffer;

            %2$spublic final class %1$s extends Command<%1$s> {
                private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
                private final %1$sEncoder encoder = new %1$sEncoder();
            %3$s
                /** Creates the command with every field at its default. */
                public %1$s() {
                }
            %4$s
                @Override
                public int templateId() {
                    return %1$sEncoder.TEMPLATE_ID;
                }

                @Override
                int blockLength() {
                    return %1$sEncoder.BLOCK_LENGTH;
                }

                @Override
                void encodeBody(final MutableDirectBuffer buffer, final int offset) {
                    encoder.wrapAndApplyHeader(buffer, offset, messageHeader);
            %5$s    }

                @Override
                %1$s self() {
                    return this;
                }
            }
            """.formatted(command.name, javadoc(command.element.getAttribute("description"), contract(command)),
            join(properties, "", property -> "    private %s %s = %s;\n"
                .formatted(property.type, property.name, initial(command, property))),
            join(properties, "", property -> setter(command, property)),
            join(properties, "", property -> "        " + property.encoding.formatted(property.name) + ";\n")));
    }

    private static String contract(final Message command) {
        final List<String> needs = new ArrayList<>();
        if (command.is("replicated")) {
            needs.add("a replicated exchange");
        }
        if (!"1".equals(command.required("logicVersion"))) {
            needs.add("logic version " + command.required("logicVersion"));
        }
        final String roles = command.element.getAttribute("semanticType");
        if (!"ANY".equals(roles)) {
            needs.add("the " + enumerate(List.of(roles.split(" ")), " or ") + " role");
        }
        return "<p>The response is " + command.required("response") + " or CommandRejected."
            + (needs.isEmpty() ? "" : " The command requires " + enumerate(needs, " and ") + ".");
    }

    /** A bit set has one property for each of its choices, and any other field has one. */
    private Stream<Property> properties(final Message command, final Element field) {
        final String name = field.getAttribute("name");
        final String type = field.getAttribute("type");
        final String text = field.getAttribute("description").replaceFirst("^1 if (.*), otherwise 0", "Whether $1");
        if (types("set", type).findAny().isPresent()) {
            return types("set", type).flatMap(set -> elements(set, "choice")).map(choice ->
                new Property(choice.getAttribute("name"), choice.getAttribute("description"), "boolean", "false",
                    "encoder." + name + "().%1$s(%1$s)"));
        }
        final String plain = "encoder.%1$s(%1$s)";
        return Stream.of(switch (type) {
            case "id32", "count32", "templateNumber" -> new Property(name, text, "int", "0", plain);
            case "id64", "count64", "timeNs", "price", "quantity" -> new Property(name, text, "long", "0", plain);
            case "pad8" -> new Property(name, text, "boolean", "false", "encoder.%1$s((short) (%1$s ? 1 : 0))");
            case "bytes32" -> new Property(name, text, "Bytes32", "Bytes32.ZERO", "encoder.put"
                + Character.toUpperCase(name.charAt(0)) + name.substring(1)
                + "(%1$s.word0(), %1$s.word1(), %1$s.word2(), %1$s.word3())");
            case "clientOrderId" -> new Property(name, text, "java.util.UUID", "new java.util.UUID(0, 0)",
                "encoder.%1$s().high(%1$s.getMostSignificantBits()).low(%1$s.getLeastSignificantBits())");
            case "withdrawalTerms" ->
                new Property(name, text, "Withdrawal", "Withdrawal.NONE", "%1$s.encode(encoder.%1$s())");
            default -> {
                check(types("enum", type).findAny().isPresent(), command.name + "." + name + " has the type " + type
                    + ", for which no setter can be generated; remove generateClass, and write the class by hand");
                final String enumeration = "io.everbook.protocol." + type;
                yield new Property(name, text, enumeration, enumeration + ".NULL_VAL", plain);
            }
        });
    }

    private static String initial(final Message command, final Property property) {
        final String stated = command.facts.get("default." + property.name);
        return stated == null ? property.initial : isPrimitive(property) ? stated : property.type + "." + stated;
    }

    private static boolean isPrimitive(final Property property) {
        return Set.of("int", "long", "boolean").contains(property.type);
    }

    private static String setter(final Message command, final Property property) {
        final String name = property.name;
        check(property.description.matches("(The|Whether|How|What) .*\\."), command.name + "." + name
            + " needs a description that can follow the word 'Sets', such as 'The account id, above 0.'");
        final String text = lower(property.description);
        final String stated = command.facts.getOrDefault("default." + name, property.initial);
        final boolean hasDefault = isPrimitive(property) || command.is("default." + name);
        return ("\n" + javadoc(
            "Sets " + text.split("[,;.] |\\.$")[0] + "." + (hasDefault ? " The default is " + stated + "." : ""),
            "@param " + name + " " + text + "\n@return this.") + """
            public %1$s %2$s(final %3$s %2$s) {
                this.%2$s = %4$s;
                return this;
            }
            """.formatted(command.name, name, property.type,
            isPrimitive(property) ? name : "java.util.Objects.requireNonNull(%1$s, \"%1$s\")".formatted(name)))
            .replaceAll("(?m)^(?=.)", "    ");
    }

    private static String javadoc(final String first, final String second) {
        final String text = (first + "\n\n" + second).replace("&", "&amp;").replaceAll("<(?!p>)", "&lt;");
        return "/**\n" + text.replaceAll("(?m)(.{1,110})( |$\n?)", " * $1\n").replace("\n\n", "\n *\n") + " */\n";
    }

    /** Adds a source, with its package and the imports of the codecs that it names. */
    private void add(final String path, final String body) {
        final String subPackage = path.startsWith("internal/") ? ".internal" : "";
        sources.put(path + ".java", "/* Generated from everbook.xml by GenerateMessages. Do not edit. */\n"
            + "package io.everbook.api" + subPackage + ";\n\n"
            + join(CODEC.matcher(body).results().map(codec -> codec.group()).sorted().distinct().toList(), "",
                "import io.everbook.protocol.%s;\n"::formatted) + body);
    }

    /** Leaves unchanged files alone, so that they are not compiled again. */
    private void write(final Path directory) throws IOException {
        Files.createDirectories(directory.resolve("internal"));
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                if (!Files.readString(file).equals(sources.get(directory.relativize(file).toString()))) {
                    Files.delete(file);
                }
            }
        }
        for (final Map.Entry<String, String> source : sources.entrySet()) {
            if (!Files.exists(directory.resolve(source.getKey()))) {
                Files.writeString(directory.resolve(source.getKey()), source.getValue());
            }
        }
    }

    private Stream<Element> types(final String kind, final String name) {
        return elements(schema, kind).filter(type -> name.equals(type.getAttribute("name")));
    }

    private static Stream<Element> elements(final Element parent, final String tag) {
        final NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }

    private static <T> String join(final List<T> items, final String separator, final Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(separator));
    }

    private static String enumerate(final List<String> items, final String conjunction) {
        return String.join(", ", items).replaceFirst(", (?!.*, )", conjunction);
    }

    private static String lower(final String text) {
        return Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }

    private static void check(final boolean condition, final String problem) {
        if (!condition) {
            throw new IllegalArgumentException("everbook.xml: " + problem);
        }
    }
}
