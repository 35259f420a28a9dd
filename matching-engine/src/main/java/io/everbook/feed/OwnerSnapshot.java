package io.everbook.feed;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.files.SnapshotInput;
import io.everbook.logging.Log;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderStateDecoder;
import io.everbook.protocol.SessionStateDecoder;
import io.everbook.protocol.WordsStateDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads sessions, accounts and orders from an engine snapshot, for readers that start after the first record. */
final class OwnerSnapshot {
    private static final int ACCOUNTS = 2;
    private static final int ACCOUNT_WORDS = 4;
    private static final int SIDE_MASK = 3;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionStateDecoder session = new SessionStateDecoder();
    private final WordsStateDecoder part = new WordsStateDecoder();
    private final OrderStateDecoder order = new OrderStateDecoder();
    private final IntArrayList accounts = new IntArrayList();
    private final IntArrayList holders = new IntArrayList();
    private final Path file;
    private final SnapshotInput.Summary summary;
    private long wordsRead;
    private long accountWordsEnd = ACCOUNTS;

    private OwnerSnapshot(final Path file) {
        this.file = file;
        summary = SnapshotInput.verify(file);
    }

    /** Has owners learn from the oldest snapshot that is of the journal; what is damaged, or of another, is skipped. */
    static boolean teach(final OwnerDirectory owners, final Path snapshots, final JournalReader journal) {
        for (final Path file : list(snapshots)) {
            if (teachFrom(file, owners, journal)) {
                return true;
            }
        }
        return false;
    }

    /** Returns false, and leaves no order with the owners, if the snapshot is damaged or of another journal. */
    static boolean teachFrom(final Path file, final OwnerDirectory owners, final JournalReader journal) {
        try {
            return new OwnerSnapshot(file).teach(owners, journal);
        } catch (final EverbookException e) {
            owners.forgetOrders();
            Log.of(OwnerSnapshot.class).warn("a reader of orders skips a snapshot: " + e.getMessage());
            return false;
        }
    }

    private static List<Path> list(final Path directory) {
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".everbook")).sorted().toList();
        } catch (final IOException e) {
            throw new EverbookException("cannot list the snapshots in " + directory + ": " + e, e);
        }
    }

    private boolean teach(final OwnerDirectory owners, final JournalReader journal) {
        if (!isOf(journal)) {
            return false;
        }
        try (SnapshotInput input = new SnapshotInput(file)) {
            while (input.next()) {
                teach(owners, input.buffer(), input.offset());
            }
        }
        return true;
    }

    /** The snapshot must not be older than the start of the journal, or some orders would be in neither. */
    private boolean isOf(final JournalReader journal) {
        final long sequence = summary.sequence();
        if (sequence < journal.firstSequence() || sequence > journal.lastSequence()) {
            return sequence == journal.firstSequence() - 1;
        }
        journal.seek(sequence);
        final JournalRecord record = journal.next();
        return record != null && record.checksum() == summary.chain();
    }

    private void teach(final OwnerDirectory owners, final DirectBuffer content, final int offset) {
        header.wrap(content, offset);
        switch (header.templateId()) {
            case SessionStateDecoder.TEMPLATE_ID -> {
                session.wrapAndApplyHeader(content, offset, header);
                owners.session(session.session(), session.participant());
            }
            case WordsStateDecoder.TEMPLATE_ID -> readAccounts(part.wrapAndApplyHeader(content, offset, header));
            case OrderStateDecoder.TEMPLATE_ID -> {
                order.wrapAndApplyHeader(content, offset, header);
                owners.order(order.orderId(), account(order.account()), order.traits() & SIDE_MASK,
                    order.leavesQuantity(), order.quantity() - order.leavesQuantity(), summary.sequence());
                if (ExtensionIds.isRequested(order.session(), order.clientOrderId().high()) && order.account() > 0) {
                    owners.holder(order.orderId(), holders.getInt(order.account() - 1));
                }
            }
            default -> {
            }
        }
    }

    /** The first words are a sequence, the count of accounts, and four words of each, led by its id and holder. */
    private void readAccounts(final WordsStateDecoder from) {
        for (int i = 0; i < from.count() && wordsRead < accountWordsEnd; i++, wordsRead++) {
            if (wordsRead == ACCOUNTS - 1) {
                accountWordsEnd += from.words(i) * ACCOUNT_WORDS;
            } else if (wordsRead % ACCOUNT_WORDS == ACCOUNTS) {
                accounts.addInt((int) from.words(i));
            } else if (wordsRead % ACCOUNT_WORDS == ACCOUNTS + 1) {
                holders.addInt((int) from.words(i));
            }
        }
    }

    private int account(final int place) {
        return place == 0 ? 0 : place <= accounts.size() ? accounts.getInt(place - 1) : KnownOrders.NO_ACCOUNT;
    }
}
