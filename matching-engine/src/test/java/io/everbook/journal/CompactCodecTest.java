package io.everbook.journal;

import io.everbook.api.Xxh64;
import io.everbook.format.CompactCodec;
import io.everbook.protocol.RecordHeaderDecoder;
import io.everbook.protocol.RecordHeaderEncoder;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class CompactCodecTest {
    /** A new order with its acceptance and both sides of a trade, as 8-byte words. */
    private static final String TRADE = """
        61a82 100000003 18f57b6980ed24c3 2dc6c00 3b 8f640 17800000058 3
        24542000a0050 18f57b6980ec1000 c35b 100000008 7 0 0 39086 7508 b1 30202
        24542006f0070 61a82 18f57b6980ed24c3 8f640 11d63 61a74 1000100000008 c35b 1002229000010 0 39086 7508 b1
        3020200000007 8
        2454200700078 61a82 18f57b6980ed24c3 8f641 11d64 61a82 100000008 16de9 1002229000010 0 39086 752f 1b 96 1b
        20200000007
        2454200700078 61a82 18f57b6980ed24c3 8f642 11f9e 61a81 100000003 16de9 100188f000013 0 39081 752f 1b 0 1b
        10100000007
        44b1e76bd1d7ce88""";
    /** Journals hold these bytes. If they have to change, the format needs a new number. */
    private static final String STORED_TRADE = """
        821a060000000000c324ed80697bf518780100005800feff14533123150023310300130707237131001171030011170600211150
        10000106006cdc023b40f60803000000010350000ac334015bc30800000001078690030875b102020370006f631d01f608000000
        010001100000292200018690030875b1070000000202030808001f0107f600000000000001b2ae0127aa91000000020203130700
        0000020203fa02030b030000a63a0796000000000303ffff88ced7d16be7b144""";
    /**
     * Consecutive records of format 3, with every shape: an order, its amend, an order that trades and expires, another
     * order, its cancel, a rejected order, and a rejected cancel.
     */
    private static final List<byte[]> SHAPED = Stream.of("""
        1400000000000000f2519d1b257cf618120000000000fdff0051011112051001020000000107010b307532020201000208131100
        011401ff31893f81c3025caa

        1500000000000000c4569d1b257cf618130000000000fdff025101100110011002020000000107010b0150081511001220020101
        3075280201ffffff083b7535b4505889

        1600000000000000965b9d1b257cf618140000000000fdff0051011112051001030000000107010c3a754601020300030f131100
        0116021711110201010a281e0102290560090300000001181111010103010101010b282905b00402000000011a21031e0104ffff
        3b20c52b1ffda3f4

        170000000000000068609d1b257cf6181a0000000000fdff0051011112051002030000000107010d48710501020100030f131100
        050103fff0da2a40b04b1577

        18000000000000003a659d1b257cf6181b0000000000fdff01510110011003030000000107010d0f141100122006010348710501
        01ffffff1c4125bc37767d25

        19000000000000000c6a9d1b257cf6181c0000000000fdff0051011102051004030000000107010e487101020100030f16012103
        07010f46710a001ebbcaa29433b1859f

        1a00000000000000de6e9d1b257cf6181d0000000000fdff01510110011005030000000107010d0f1601000308010b0018ffffff
        141aa425e5a1d700"""
        .split("\n\n")).map(hex -> HexFormat.of().parseHex(hex.replace("\n", ""))).toList();
    private static final long CHAIN_BEFORE_SHAPED = 0xd1adec853ac47435L;
    private static final int ROOM = 2 * CompactCodec.MAX_RECORD_LENGTH;

    private final UnsafeBuffer memory = new UnsafeBuffer(ByteBuffer.allocateDirect(ROOM));
    private final CompactCodec encoder = new CompactCodec();
    private final CompactCodec decoder = new CompactCodec();
    private final long seed = Suite.seed();
    private final SplittableRandom random = new SplittableRandom(seed);

    @Test
    void shouldKeepTheBytesOfFormatTwo() {
        final long[] words = Stream.of(TRADE.split("\\s")).mapToLong(HexFormat::fromHexDigitsToLong).toArray();
        final ByteBuffer record = ByteBuffer.allocate(words.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        record.asLongBuffer().put(words);
        final byte[] stored = HexFormat.of().parseHex(STORED_TRADE.replace("\n", ""));

        assertThat(compact(record.array())).isEqualTo(stored);
        assertThat(expand(stored)).isEqualTo(record.array());
    }

    /** The checksums were computed before the records were stored, so they prove each expansion. */
    @Test
    void shouldKeepTheBytesOfFormatThree() {
        long chain = CHAIN_BEFORE_SHAPED;
        for (final byte[] stored : SHAPED) {
            final UnsafeBuffer record = new UnsafeBuffer(expand(stored));
            final int length = record.capacity() - RecordLayout.CHECKSUM_LENGTH;
            chain = Xxh64.hash(record, 0, length, chain);

            assertThat(record.getLong(length)).isEqualTo(chain);
            assertThat(compactByShape(record.byteArray())).isEqualTo(stored);
        }
    }

    /** A changed word either is stored, or makes the record fall back to an older format. */
    @Test
    void shouldRestoreRecordsThatDepartFromTheirShapes() {
        int shaped = 0;
        for (int i = 0; i < 50_000; i++) {
            final UnsafeBuffer record = new UnsafeBuffer(expand(SHAPED.get(i % SHAPED.size())));
            final long lengths = record.getLong(RecordHeaderEncoder.commandLengthEncodingOffset());
            for (int changes = random.nextInt(3); changes >= 0; changes--) {
                final int at = Long.BYTES * random.nextInt(record.capacity() / Long.BYTES);
                final long bits = random.nextBoolean() ? 1L << random.nextInt(Long.SIZE) : random.nextLong();
                record.putLong(at, record.getLong(at) ^ bits);
            }
            record.putLong(RecordHeaderEncoder.commandLengthEncodingOffset(), lengths);
            if (RecordLayout.fault(new RecordHeaderDecoder().wrap(record, 0), record.capacity()) == null) {
                final byte[] stored = compactByShape(record.byteArray());
                assertThat(expand(stored)).as("seed %d", seed).isEqualTo(record.byteArray());
                shaped += CompactCodec.format(memory.addressOffset(), stored.length) == CompactCodec.SHAPED ? 1 : 0;
            }
        }
        assertThat(shaped).as("seed %d", seed).isBetween(5_000, 40_000);
    }

    @Test
    void shouldRestoreRecordsWithArbitraryMessages() {
        for (int i = 0; i < 5_000; i++) {
            final byte[] record = record(random.nextInt(100), Long.BYTES * random.nextInt(80));
            final byte[] stored = compact(record);

            assertThat(stored).as("seed %d", seed).hasSizeLessThan(record.length);
            assertThat(expand(stored)).as("seed %d", seed).isEqualTo(record);
        }
    }

    @Test
    void shouldRestoreTheLongestRecordIfOnlyItsEndIsCompressible() {
        final byte[] record = record(0, CompactCodec.MAX_RECORD_LENGTH - RecordLayout.LENGTH_MIN);
        Arrays.fill(record, RecordLayout.HEADER_LENGTH, record.length * 3 / 4, (byte) 1);

        assertThat(expand(compact(record))).as("seed %d", seed).isEqualTo(record);
    }

    @Test
    void shouldDeclineRecordsThatAreTooLongUnalignedOrIncompressible() {
        final byte[] dense = record(0, 4_096);
        Arrays.fill(dense, RecordLayout.HEADER_LENGTH, dense.length, (byte) 1);

        assertThat(compact(dense)).isNull();
        assertThat(compact(record(Long.BYTES, CompactCodec.MAX_RECORD_LENGTH - RecordLayout.LENGTH_MIN))).isNull();
        assertThat(compact(record(48, 100))).isNull();
    }

    /** The checksum covers the expanded record, so it detects only damage that changes the expansion. */
    @Test
    void shouldIgnoreNoStoredBit() {
        final List<byte[]> records = new ArrayList<>(SHAPED);
        while (records.size() < 100) {
            records.add(compact(record(random.nextInt(100), Long.BYTES * random.nextInt(30))));
        }
        for (final byte[] stored : records) {
            final byte[] record = expand(stored);
            for (int bit = 0; bit < stored.length * Byte.SIZE; bit++) {
                final byte[] damaged = stored.clone();
                damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
                if (Arrays.equals(expand(damaged), record)) {
                    throw new AssertionError("bit " + bit + " of " + HexFormat.of().formatHex(stored) + " is ignored");
                }
            }
        }
    }

    @Test
    void shouldRefuseATruncatedOrExtendedRecord() {
        final byte[] stored = compact(record(88, 240));
        for (int length = 0; length < stored.length - Integer.BYTES; length++) {
            assertThat(expand(Arrays.copyOf(stored, length))).as("seed %d", seed).isNull();
        }
        assertThat(expand(Arrays.copyOf(stored, stored.length + Integer.BYTES))).isNull();
    }

    /** Half of the words are small, so that they also occur as plausible lengths of events. */
    private byte[] record(final int commandLength, final int eventsLength) {
        final UnsafeBuffer record =
            new UnsafeBuffer(new byte[RecordLayout.length(commandLength, eventsLength) + RecordLayout.CHECKSUM_LENGTH]);
        for (int i = 0; i + Long.BYTES <= record.capacity(); i += Long.BYTES) {
            record.putLong(i, random.nextBoolean() ? random.nextInt(100) : random.nextLong() >>> random.nextInt(64));
        }
        new RecordHeaderEncoder().wrap(record, 0).connection(0).firstExecutionId(9).eventCount(1).reserved(0)
            .commandLength(commandLength).eventsLength(eventsLength);
        return record.byteArray();
    }

    private byte[] compact(final byte[] record) {
        memory.putBytes(0, record);
        return result(encoder, encoder.compact(memory.addressOffset(), record.length));
    }

    private byte[] compactByShape(final byte[] record) {
        memory.putBytes(0, record);
        return result(encoder, encoder.compactByShape(memory.addressOffset(), record.length));
    }

    private byte[] expand(final byte[] stored) {
        memory.putBytes(0, stored);
        return result(decoder, decoder.expand(memory.addressOffset(), stored.length));
    }

    private static byte[] result(final CompactCodec codec, final int length) {
        if (length == CompactCodec.NONE) {
            return null;
        }
        final byte[] bytes = new byte[length];
        codec.result().getBytes(0, bytes);
        return bytes;
    }
}
