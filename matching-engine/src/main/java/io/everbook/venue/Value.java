package io.everbook.venue;

import io.everbook.api.EverbookException;
import io.everbook.engine.risk.FeeRates;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A node of the file with its path and line. Each conversion throws an error that names both. */
final class Value {
    private static final int MAX_MERGES = 64;
    private static final int MAX_SHOWN = 48;
    private static final Pattern NUMBER =
        Pattern.compile("[+-]?(\\d[\\d_]{0,40}\\.?|\\.\\d)[\\d_]{0,80}([eE][+-]?\\d\\d?)?");
    private static final Pattern WITH_UNIT = Pattern.compile("(.*?) *([a-z%]*)");
    private static final Map<String, Long> RATE_UNITS = Map.of("%", 10_000L, "bp", 100L, "bps", 100L);
    private static final Set<String> NULLS = Set.of("", "~", "null");

    private final String file;
    private final String path;
    private final int line;
    private final Node node;

    /** An entry of a mapping. */
    record Entry(Value key, Value value) {
    }

    Value(final String file, final Node root) {
        this(file, "", YamlText.line(root.getStartMark()), root);
    }

    private Value(final String file, final String path, final int line, final Node node) {
        this.file = file;
        this.path = path;
        this.line = line;
        this.node = node;
    }

    int line() {
        return line;
    }

    String place() {
        return file + ":" + line;
    }

    VenueFileException error(final String cause) {
        return new VenueFileException(remark(cause));
    }

    String remark(final String text) {
        return place() + ": " + (path.isEmpty() ? "" : path + ": ") + text;
    }

    void require(final boolean condition, final String cause) {
        if (!condition) {
            throw error(cause);
        }
    }

    VenueFileException unexpected(final String expected) {
        return error("found " + found() + ", expected " + expected);
    }

    void expect(final boolean condition, final String expected) {
        if (!condition) {
            throw unexpected(expected);
        }
    }

    /** Gives a line to the error of a check that is made elsewhere. */
    <T> T checked(final Supplier<T> check) {
        try {
            return check.get();
        } catch (final VenueFileException ex) {
            throw ex;
        } catch (final EverbookException ex) {
            throw error(ex.getMessage());
        }
    }

    private String found() {
        if (isEmpty()) {
            return "no value";
        }
        if (!isText()) {
            return isMapping() ? "a mapping" : "a list";
        }
        // A long text may be a private key that was passed by mistake.
        return text().length() > MAX_SHOWN ? text().length() + " characters" : "'" + printable(text()) + "'";
    }

    private static String printable(final String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }

    boolean isEmpty() {
        return node == null || node instanceof ScalarNode text && text.isPlain() && NULLS.contains(text.getValue());
    }

    boolean isText() {
        return node instanceof ScalarNode && !isEmpty();
    }

    boolean isMapping() {
        return node instanceof MappingNode;
    }

    boolean is(final String word) {
        return isText() && text().equalsIgnoreCase(word);
    }

    boolean isId() {
        return isText() && text().chars().allMatch(Character::isDigit);
    }

    /** Quotes turn a number into a symbol, where one is expected. */
    boolean isQuotedNumber() {
        return isId() && !((ScalarNode) node).isPlain();
    }

    /** Tells the symbol {@code '5'} from the id {@code 5}. */
    String spelling() {
        return isQuotedNumber() ? "'" + text() : text();
    }

    /** Returns the nodes of this value. An alias is the same node as its anchor. */
    Set<Node> nodes() {
        final Set<Node> all = Collections.newSetFromMap(new IdentityHashMap<>());
        final Deque<Node> open = new ArrayDeque<>(node == null ? List.of() : List.of(node));
        while (!open.isEmpty()) {
            final Node next = open.pop();
            if (!all.add(next)) {
                continue;
            }
            if (next instanceof SequenceNode sequence) {
                open.addAll(sequence.getValue());
            } else if (next instanceof MappingNode mapping) {
                mapping.getValue().forEach(tuple -> open.addAll(List.of(tuple.getKeyNode(), tuple.getValueNode())));
            }
        }
        return all;
    }

    /** Returns the values of a mapping or list, without the checks of {@link #mapping}. */
    List<Value> parts() {
        return node instanceof MappingNode mapping ? mapping.getValue().stream().map(tuple -> new Value(file,
            tuple.getKeyNode() instanceof ScalarNode key ? path + "." + printable(key.getValue()) : path,
            YamlText.line(tuple.getKeyNode().getStartMark()), tuple.getValueNode())).toList() : list();
    }

    String text() {
        expect(isText(), "a single value");
        return ((ScalarNode) node).getValue().strip();
    }

    /** A single value counts as a list of one. */
    List<Value> list() {
        if (node instanceof SequenceNode sequence) {
            return sequence.getValue().stream().map(this::child).toList();
        }
        return isEmpty() ? List.of() : List.of(this);
    }

    private Value child(final Node child) {
        return new Value(file, path, YamlText.line(child.getStartMark()), child);
    }

    private Entry entry(final Node key, final Node value) {
        final Value name = child(key);
        return new Entry(name,
            new Value(file, (path.isEmpty() ? "" : path + ".") + printable(name.text()), name.line, value));
    }

    /** Reads a mapping, or a list of keys and mappings such as {@code [70, 71: {name: Hedge}]}. */
    List<Entry> entries() {
        final List<Entry> all = new ArrayList<>();
        for (final Value item : list()) {
            all.addAll(item.isMapping() ? item.mapping() : List.of(entry(item.node, null)));
        }
        return all;
    }

    /** Reads a mapping, including what it merges with {@code <<}. */
    List<Entry> mapping() {
        final Map<String, Entry> all = new LinkedHashMap<>();
        if (!isEmpty()) {
            collect(all, new ArrayList<>());
        }
        return List.copyOf(all.values());
    }

    private void collect(final Map<String, Entry> all, final List<Node> merged) {
        expect(isMapping(), "settings of the form 'name: value'");
        merged.add(node);
        require(merged.size() <= MAX_MERGES, "merges itself, or more than " + MAX_MERGES + " mappings");
        final Map<String, Entry> own = new LinkedHashMap<>();
        for (final NodeTuple tuple : ((MappingNode) node).getValue()) {
            final Entry entry = entry(tuple.getKeyNode(), tuple.getValueNode());
            final Entry first = own.put(entry.key.spelling(), entry);
            if (first != null) {
                throw entry.value.error("already given on line " + first.key.line);
            }
        }
        final Entry merge = own.remove("<<");
        own.forEach(all::putIfAbsent);
        if (merge != null) {
            merge.value.list().forEach(source -> child(source.node).collect(all, merged));
        }
    }

    BigDecimal decimal() {
        return number(isText() ? text() : "", "a number such as 1000 or 0.01, with a decimal point and without commas");
    }

    private BigDecimal number(final String text, final String expected) {
        expect(NUMBER.matcher(text).matches(), expected);
        return new BigDecimal(text.replace("_", "")).stripTrailingZeros();
    }

    int integer(final int min, final int max) {
        final String expected = "a whole number from " + min + " to " + max;
        return (int) whole(number(isText() ? text() : "", expected), min, max, expected);
    }

    int id() {
        return integer(1, Integer.MAX_VALUE);
    }

    /** Returns an integer from 1 to the maximum, for which {@code none} stands. */
    int limit(final int max) {
        final String expected = "a whole number from 1 to " + max + ", or " + Notation.NONE;
        return is(Notation.NONE) ? max : (int) whole(number(isText() ? text() : "", expected), 1, max, expected);
    }

    int count() {
        return integer(0, Integer.MAX_VALUE);
    }

    /** Converts a decimal amount exactly to units of the given decimal place. */
    long units(final int decimals, final long min) {
        final BigDecimal units = decimal().movePointRight(decimals);
        expect(units.scale() <= 0, "a multiple of " + Notation.decimal(1, decimals));
        return whole(units, min, Long.MAX_VALUE,
            "a number from " + Notation.decimal(min, decimals) + " to " + Notation.decimal(Long.MAX_VALUE, decimals));
    }

    private long whole(final BigDecimal number, final long min, final long max, final String expected) {
        expect(number.stripTrailingZeros().scale() <= 0 && number.compareTo(BigDecimal.valueOf(min)) >= 0
            && number.compareTo(BigDecimal.valueOf(max)) <= 0, expected);
        return number.longValue();
    }

    /** Returns basis points. */
    int band() {
        return (int) measure(Map.of("%", 100L, "bp", 1L, "bps", 1L), 0, 10_000,
            "0% to 100% in steps of 0.01%, such as 5% or 500bps");
    }

    /** Returns millionths. */
    int rate() {
        return (int) measure(RATE_UNITS, -FeeRates.WHOLE, FeeRates.WHOLE,
            "-100% to 100% in steps of 0.0001%, such as 0.05% or 5bps");
    }

    /** Returns millionths, which may exceed 100%. */
    long anyRate() {
        return measure(RATE_UNITS, Long.MIN_VALUE, Long.MAX_VALUE, "a rate in steps of 0.0001%, such as 0.05% or 5bps");
    }

    long durationNs(final long min) {
        return measure(Notation.TIME_UNITS, min, Long.MAX_VALUE, "a positive duration such as 500ms, 30s, 5m or 1h");
    }

    /** Only zero needs no unit: 0.1 could mean 0.1% or 10%. */
    private long measure(final Map<String, Long> units, final long min, final long max, final String expected) {
        final Matcher parts = WITH_UNIT.matcher(text().toLowerCase(Locale.ROOT));
        expect(parts.matches(), expected);
        final BigDecimal number = number(parts.group(1), expected);
        final String unit = "min".equals(parts.group(2)) ? "m" : parts.group(2);
        expect(units.containsKey(unit) || unit.isEmpty() && number.signum() == 0, expected);
        return whole(number.multiply(BigDecimal.valueOf(units.getOrDefault(unit, 0L))), min, max, expected);
    }

    <E extends Enum<E>> E choice(final E[] constants) {
        return constants[index(Notation.words(constants))];
    }

    /** Returns one bit for each listed word, by its place among the valid words. */
    int bits(final List<String> words) {
        return list().stream().mapToInt(item -> 1 << item.index(words)).reduce(0, (a, b) -> a | b);
    }

    int index(final List<String> words) {
        final String given = Notation.fold(text());
        for (int i = 0; i < words.size(); i++) {
            if (Notation.fold(words.get(i)).equals(given)) {
                return i;
            }
        }
        throw unexpected("one of " + String.join(", ", words));
    }

    <T> T time(final Function<String, T> parser, final String expected) {
        try {
            return parser.apply(text());
        } catch (final DateTimeException | ArithmeticException ex) {
            throw unexpected(expected);
        }
    }
}
