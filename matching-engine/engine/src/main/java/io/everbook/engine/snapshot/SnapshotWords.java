package io.everbook.engine.snapshot;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.WordsStateDecoder;
import io.everbook.protocol.WordsStateEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Packs the state that is serialised as 64-bit words into records of 16 words. A reader must consume exactly the words
 * that were written.
 */
final class SnapshotWords {
    private static final int WORDS = WordsStateEncoder.wordsLength();

    private SnapshotWords() {
    }

    /** Gathers words to records. */
    static final class Writer implements LongConsumer {
        private final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + WordsStateEncoder.BLOCK_LENGTH]);
        private final WordsStateEncoder encoder = new WordsStateEncoder();
        private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
        private final RecordSink sink;
        private int count;

        Writer(final RecordSink sink) {
            this.sink = sink;
            encoder.wrapAndApplyHeader(buffer, 0, messageHeader);
        }

        @Override
        public void accept(final long word) {
            encoder.words(count++, word);
            if (count == WORDS) {
                end();
            }
        }

        /** Ends a part. */
        void end() {
            if (count > 0) {
                for (int unused = count; unused < WORDS; unused++) {
                    encoder.words(unused, 0);
                }
                encoder.count(count);
                sink.record(buffer, 0, buffer.capacity());
                count = 0;
            }
        }
    }

    /** Takes records apart. */
    static final class Reader implements LongSupplier {
        private final SnapshotCursor cursor;
        private final WordsStateDecoder decoder = new WordsStateDecoder();
        private int next;
        private int count;

        Reader(final SnapshotCursor cursor) {
            this.cursor = cursor;
        }

        @Override
        public long getAsLong() {
            if (next == count) {
                cursor.next("WordsState", WordsStateDecoder.TEMPLATE_ID, WordsStateDecoder.BLOCK_LENGTH);
                decoder.wrap(cursor.buffer(), cursor.blockOffset(), WordsStateDecoder.BLOCK_LENGTH,
                    MessageHeaderDecoder.SCHEMA_VERSION);
                next = 0;
                count = decoder.count();
                cursor.check(count >= 1 && count <= WORDS, "its count of words is out of range");
            }
            return decoder.words(next++);
        }

        /** Ends a part. */
        void end() {
            cursor.check(next == count, "it holds more words than it should");
        }
    }
}
