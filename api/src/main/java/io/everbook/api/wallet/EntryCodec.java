package io.everbook.api.wallet;

import io.everbook.api.Bytes32;
import io.everbook.api.EverbookException;
import io.everbook.api.Withdrawal;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/** Lays out a stored entry: a kind byte and big-endian fields. The layout of a kind never changes. */
final class EntryCodec {
    private static final int MAX_LENGTH = 200;
    private static final int REFERENCE_LENGTH = 32;
    private static final byte RECEIPT = 1;
    private static final byte CLAIM = 2;
    private static final byte SETTLEMENT = 3;

    private EntryCodec() {
    }

    static byte[] encode(final WalletEntry entry) {
        final ByteBuffer out = ByteBuffer.allocate(MAX_LENGTH);
        if (entry instanceof Receipt receipt) {
            final byte[] cursor = receipt.cursor().getBytes(StandardCharsets.US_ASCII);
            out.put(RECEIPT).put((byte) cursor.length).put(cursor).put(receipt.reference().bytes())
                .putInt(receipt.account()).putInt(receipt.asset()).putLong(receipt.amount())
                .put(flag(receipt.isReversal()));
        } else if (entry instanceof WalletEntry.Claim claim) {
            final Withdrawal terms = claim.withdrawal();
            final UUID id = terms.requestId();
            out.put(CLAIM).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits())
                .putInt(terms.account()).putInt(terms.asset()).putLong(terms.amount()).putLong(terms.fee())
                .putInt(terms.channel()).put(terms.destination().bytes()).put(flag(terms.isRefund()));
        } else {
            final WalletEntry.Settlement end = (WalletEntry.Settlement) entry;
            out.put(SETTLEMENT).putLong(end.claim()).put(flag(end.isPaid())).put(end.reference().bytes());
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    static WalletEntry decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            return switch (in.get()) {
                case RECEIPT -> new Receipt(
                    new String(take(in, Byte.toUnsignedInt(in.get())), StandardCharsets.US_ASCII), reference(in),
                    in.getInt(), in.getInt(), in.getLong(), in.get() == 1);
                case CLAIM -> new WalletEntry.Claim(new Withdrawal(new UUID(in.getLong(), in.getLong()),
                    in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getInt(), reference(in), in.get() == 1));
                case SETTLEMENT -> new WalletEntry.Settlement(in.getLong(), in.get() == 1, reference(in));
                default -> throw new EverbookException(
                    "a wallet log entry has the kind " + bytes[0] + ": expected 1 to " + SETTLEMENT);
            };
        } catch (final BufferUnderflowException e) {
            throw new EverbookException("a wallet log entry is truncated after " + bytes.length + " bytes", e);
        }
    }

    private static byte flag(final boolean value) {
        return (byte) (value ? 1 : 0);
    }

    private static Bytes32 reference(final ByteBuffer in) {
        return Bytes32.of(take(in, REFERENCE_LENGTH));
    }

    private static byte[] take(final ByteBuffer in, final int length) {
        final byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
