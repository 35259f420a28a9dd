package io.everbook.site.metrics;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteFiguresDecoder;
import io.everbook.protocol.SiteFiguresEncoder;
import io.everbook.site.aeron.validation.MessageShape;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The named integer metrics that a site appends to its status. Each component registers its own, and they are read when
 * a status is sent. Thread safe.
 */
public final class StatusMetrics {
    private static final MessageShape SHAPE = MessageShape.of(SiteFiguresDecoder.class);
    private static final Pattern FIGURE = Pattern.compile("(?m)^(\\w+)=(-?\\d{1,18})$");

    private final Map<String, LongSupplier> figures = new ConcurrentSkipListMap<>();
    private final Map<String, Supplier<Map<String, Long>>> groups = new ConcurrentSkipListMap<>();

    /**
     * Registers a metric, replacing any of the same name.
     *
     * @param name in letters.
     * @param value safe for any thread.
     */
    public void add(final String name, final LongSupplier value) {
        figures.put(name, value);
    }

    /** Reads a metric that was registered with {@link #add}, or returns 0 if there is none. */
    public long value(final String name) {
        return figures.getOrDefault(name, () -> 0).getAsLong();
    }

    public void replace(final String prefix, final Map<String, Long> values) {
        groups.put(prefix, () -> values);
    }

    /** Registers a changing set of metrics, which is read when a status is sent. */
    public void addAll(final String prefix, final Supplier<Map<String, Long>> values) {
        groups.put(prefix, values);
    }

    /**
     * Writes the message.
     *
     * @return its length.
     */
    public int encode(final MutableDirectBuffer buffer, final int offset) {
        final StringBuilder text = new StringBuilder();
        figures.forEach((name, value) -> text.append(name).append('=').append(value.getAsLong()).append('\n'));
        groups.forEach((prefix, values) -> new TreeMap<>(values.get())
            .forEach((name, value) -> text.append(prefix).append(name).append('=').append(value).append('\n')));
        final byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
        final SiteFiguresEncoder encoder = new SiteFiguresEncoder();
        encoder.wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder()).putFigures(bytes, 0, bytes.length);
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }

    /**
     * Decodes the metrics, skipping invalid entries.
     *
     * @param length the available bytes; 0 if an older site sent no metrics.
     */
    public static Map<String, Long> decode(final DirectBuffer buffer, final int offset, final int length) {
        final Map<String, Long> figures = new LinkedHashMap<>();
        if (SHAPE.measure(buffer, offset, length) != MessageShape.REFUSED) {
            final SiteFiguresDecoder decoder =
                new SiteFiguresDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            final byte[] text = new byte[decoder.figuresLength()];
            decoder.getFigures(text, 0, text.length);
            FIGURE.matcher(new String(text, StandardCharsets.US_ASCII)).results()
                .forEach(figure -> figures.put(figure.group(1), Long.valueOf(figure.group(2))));
        }
        return figures;
    }
}
