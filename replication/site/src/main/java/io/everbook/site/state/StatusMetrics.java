package io.everbook.site.state;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteFiguresDecoder;
import io.everbook.protocol.SiteFiguresEncoder;
import io.everbook.site.validation.MessageShape;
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
 * The whole numbers that a site tells behind its status, by name, so that the next stall names its cause. Any part of a
 * site adds its own, each read when a status leaves. Safe for several threads.
 */
public final class StatusMetrics {
    private static final MessageShape SHAPE = MessageShape.of(SiteFiguresDecoder.class);
    private static final Pattern FIGURE = Pattern.compile("(?m)^(\\w+)=(-?\\d{1,18})$");

    private final Map<String, LongSupplier> figures = new ConcurrentSkipListMap<>();
    private final Map<String, Supplier<Map<String, Long>>> groups = new ConcurrentSkipListMap<>();

    /**
     * Adds a figure, in place of one of that name.
     *
     * @param name  in letters.
     * @param value safe for any thread.
     */
    public void add(final String name, final LongSupplier value) {
        figures.put(name, value);
    }

    /** Sets all figures whose names begin alike, in place of those that did. */
    public void replace(final String prefix, final Map<String, Long> values) {
        groups.put(prefix, () -> values);
    }

    /** The same for figures that come and go, and are read when they are told. */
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
     * Reads the message, where one stands.
     *
     * @param length of what is there; 0: an older site sent none. What is no figure is passed over.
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
