package io.everbook.api.wallet;

import io.everbook.api.Bytes32;
import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import io.everbook.api.internal.CallGuard;
import io.everbook.api.internal.LockFile;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A {@link WalletLog} in one file, which is synced after every write. One thread at a time may use it, and any thread
 * may close it. Its methods throw {@link EverbookException} if another thread is using it, if it is closed, if the file
 * is damaged or if the disk fails. A failed write also closes it.
 *
 * <p>The file consists of checksummed blocks of 256 bytes: two copies of the header, and then one block for each entry.
 * A torn last block is ignored. Opening the log for writing reads the whole file, and builds an index that takes up to
 * 50 bytes of heap for each deposit or reversal. Withdrawals take no memory.
 */
public final class FileWalletLog implements WalletLog, AutoCloseable {
    private static final int MAX_CHANNEL = 1_023;
    private static final int HEADERS = 2;
    private static final int BLOCK_LENGTH = 256;
    private static final int CHECKSUM = BLOCK_LENGTH - Integer.BYTES;
    /** "EVBKWAL1". It begins a header, as the entry number begins the other blocks. */
    private static final long MAGIC = 0x4556_424B_5741_4C31L;

    private final CallGuard guard;
    private final Path path;
    /** Maps the hash of a receipt's identity, or the next free key above it, to the receipt's entry number. */
    private final Long2LongHashMap receipts = new Long2LongHashMap(0);
    private FileChannel file;
    private LockFile lock;
    private int channel;
    private int generation;
    private int newestHeader = 1;
    private long lastEntry;
    private long lastIndexed;

    private FileWalletLog(final Path path) {
        this.path = path;
        guard = CallGuard.ofFiles("the wallet log " + path, this::closeNow);
    }

    /**
     * Opens or creates a log for writing. It is locked through a second file, whose name ends in {@code .lock}.
     *
     * @param path the file, in an existing directory.
     * @param channel the channel, from 1 to 1,023.
     * @return the log, which the caller closes.
     * @throws EverbookException if the file is in use, is damaged, or belongs to another channel.
     */
    public static FileWalletLog open(final Path path, final int channel) {
        if (channel < 1 || channel > MAX_CHANNEL) {
            throw new EverbookException("the channel is " + channel + ": expected 1 to " + MAX_CHANNEL);
        }
        final FileWalletLog log = new FileWalletLog(path);
        try {
            log.openForWriting(channel);
            return log;
        } catch (final IOException | EverbookException e) {
            throw log.closeAfter("open", e);
        }
    }

    /**
     * Opens a log for reading, even while a wallet service writes to it. Later entries are not visible. The index is
     * built only if {@link #find} is called.
     *
     * @param path the file.
     * @return the log, which the caller closes.
     * @throws EverbookException if the file is missing or is not a wallet log.
     */
    public static FileWalletLog openReadOnly(final Path path) {
        final FileWalletLog log = new FileWalletLog(path);
        try {
            log.file = FileChannel.open(path);
            log.load();
            return log;
        } catch (final IOException | EverbookException e) {
            throw log.closeAfter("open", e);
        }
    }

    private void openForWriting(final int expectedChannel) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        lock = LockFile.tryAcquire(Path.of(path.toRealPath() + ".lock"));
        if (lock == null) {
            throw failure("is in use: stop the other wallet service first");
        }
        if (file.size() <= BLOCK_LENGTH && readBlock(0).equals(ByteBuffer.allocate(BLOCK_LENGTH))) {
            channel = expectedChannel;
            writeHeaders(0);
        }
        load();
        if (channel != expectedChannel) {
            throw failure("belongs to channel " + channel + ": expected channel " + expectedChannel);
        }
        updateIndex();
        // The previous process may have ended between a write and its sync.
        file.force(true);
        try (FileChannel directory = FileChannel.open(path.toRealPath().getParent())) {
            directory.force(true);
        }
    }

    private void load() throws IOException {
        for (int copy = 0; copy < HEADERS; copy++) {
            final ByteBuffer header = readBlock(copy);
            if (isIntact(header, MAGIC) && header.getInt(Long.BYTES) >= generation) {
                generation = header.getInt(Long.BYTES);
                channel = header.getInt(Long.BYTES + Integer.BYTES);
                newestHeader = copy;
            }
        }
        if (channel == 0) {
            throw failure("has no valid header: it is damaged, or is not a wallet log of this release");
        }
        lastEntry = Math.max(0, (file.size() + BLOCK_LENGTH - 1) / BLOCK_LENGTH - HEADERS);
        if (lastEntry > 0 && !isIntact(readBlock(blockOf(lastEntry)), lastEntry)) {
            lastEntry--;
        }
    }

    @Override
    public int channel() {
        return channel;
    }

    @Override
    public long lastEntry() {
        return lastEntry;
    }

    @Override
    public WalletEntry read(final long number) {
        guard.enter();
        try {
            return readEntry(number);
        } finally {
            guard.leave();
        }
    }

    private WalletEntry readEntry(final long number) {
        if (number < 1 || number > lastEntry) {
            throw failure("has no entry " + number + ": expected 1 to " + lastEntry);
        }
        final ByteBuffer block = readBlock(blockOf(number));
        if (!isIntact(block, number)) {
            throw failure("is damaged at entry " + number + ", offset " + blockOf(number) * BLOCK_LENGTH
                + ": restore it from its replica");
        }
        return WalletEntry.decode(Arrays.copyOfRange(block.array(), Long.BYTES, CHECKSUM));
    }

    @Override
    public long find(final Bytes32 reference, final boolean isReversal) {
        guard.enter();
        try {
            updateIndex();
            return receipts.get(key(reference, isReversal));
        } finally {
            guard.leave();
        }
    }

    private void updateIndex() {
        for (; lastIndexed < lastEntry; lastIndexed++) {
            if (read(lastIndexed + 1) instanceof Receipt receipt) {
                receipts.put(key(receipt.reference(), receipt.isReversal()), lastIndexed + 1);
            }
        }
    }

    /** Keys are odd, because the map reserves 0. A reversal follows its deposit like any other collision. */
    private long key(final Bytes32 reference, final boolean isReversal) {
        final byte[] bytes = reference.bytes();
        for (long key = Xxh64.hash(new UnsafeBuffer(bytes), 0, bytes.length, 0) | 1; ; key += 2) {
            final long number = receipts.get(key);
            if (number == 0 || read(number) instanceof Receipt stored && stored.reference().equals(reference)
                && stored.isReversal() == isReversal) {
                return key;
            }
        }
    }

    @Override
    public boolean append(final long number, final int knownGeneration, final WalletEntry entry) {
        guard.enter();
        try {
            if (number != lastEntry + 1 || knownGeneration != generation) {
                return false;
            }
            if (lock != null && isIntact(readBlock(blockOf(number)), number)) {
                throw closeAfter("write", failure("has a second writer, which has appended entry " + number
                    + ": stop one wallet service, and do not delete the lock file"));
            }
            writeBlock(blockOf(number), ByteBuffer.allocate(BLOCK_LENGTH).putLong(number).put(entry.encode()));
            lastEntry = number;
            return true;
        } finally {
            guard.leave();
        }
    }

    @Override
    public int generation() {
        return generation;
    }

    @Override
    public void raiseGeneration(final int next) {
        guard.enter();
        try {
            if (next > generation) {
                writeHeaders(next);
                generation = next;
            }
        } finally {
            guard.leave();
        }
    }

    /** Overwrites the newest copy last, so that a crash always leaves an intact one. */
    private void writeHeaders(final int next) {
        final ByteBuffer header = ByteBuffer.allocate(BLOCK_LENGTH).putLong(MAGIC).putInt(next).putInt(channel);
        writeBlock(1 - newestHeader, header);
        writeBlock(newestHeader, header);
    }

    private void writeBlock(final long index, final ByteBuffer block) {
        if (lock == null) {
            throw failure("is open only for reading");
        }
        block.putInt(CHECKSUM, checksum(block)).clear();
        try {
            while (block.hasRemaining()) {
                file.write(block, index * BLOCK_LENGTH + block.position());
            }
            file.force(true);
        } catch (final IOException e) {
            throw closeAfter("write", e);
        }
    }

    /** Bytes beyond the end of the file read as zeros. */
    private ByteBuffer readBlock(final long index) {
        final ByteBuffer block = ByteBuffer.allocate(BLOCK_LENGTH);
        try {
            int count = 0;
            while (count >= 0 && block.hasRemaining()) {
                count = file.read(block, index * BLOCK_LENGTH + block.position());
            }
            return block.clear();
        } catch (final IOException e) {
            throw closeAfter("read", e);
        }
    }

    private static long blockOf(final long entry) {
        return HEADERS + entry - 1;
    }

    private static boolean isIntact(final ByteBuffer block, final long firstWord) {
        return block.getLong(0) == firstWord && block.getInt(CHECKSUM) == checksum(block);
    }

    private static int checksum(final ByteBuffer block) {
        final CRC32C crc = new CRC32C();
        crc.update(block.array(), 0, CHECKSUM);
        return (int) crc.getValue();
    }

    private EverbookException failure(final String problem) {
        return new EverbookException("the wallet log " + path + " " + problem);
    }

    private EverbookException closeAfter(final String action, final Exception cause) {
        close();
        return cause instanceof EverbookException known ? known
            : new EverbookException("cannot " + action + " the wallet log " + path + ": " + cause, cause);
    }

    /** Closes the file and releases the lock. */
    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        CloseHelper.quietCloseAll(file, lock);
    }
}
