package io.everbook.site.aeron;

import java.lang.reflect.Method;
import java.util.Arrays;

/** The layout of a message, read from the decoder that SBE generated for it. */
public record SbeLayout(int schemaId, int templateId, int blockLength, int[] textsSince) {
    private static final String TEXT_MARK = "HeaderLength";

    /** Reads the layout of a message without repeating groups. */
    public static SbeLayout of(final Class<?> decoder) {
        try {
            return new SbeLayout(
                decoder.getField("SCHEMA_ID").getInt(null),
                decoder.getField("TEMPLATE_ID").getInt(null),
                decoder.getField("BLOCK_LENGTH").getInt(null),
                textsSince(decoder));
        } catch (final ReflectiveOperationException ex) {
            throw new IllegalArgumentException(decoder + " is not an SBE message decoder", ex);
        }
    }

    /** The schema version that introduced each variable-length field. New fields are always appended. */
    private static int[] textsSince(final Class<?> decoder) throws ReflectiveOperationException {
        final int[] since = new int[decoder.getMethods().length];
        int count = 0;
        for (final Method method : decoder.getMethods()) {
            if (method.getName().endsWith(TEXT_MARK)) {
                final String text = method.getName().replace(TEXT_MARK, "SinceVersion");
                since[count++] = (int) decoder.getMethod(text).invoke(null);
            }
        }
        final int[] sorted = Arrays.copyOf(since, count);
        Arrays.sort(sorted);
        return sorted;
    }
}
