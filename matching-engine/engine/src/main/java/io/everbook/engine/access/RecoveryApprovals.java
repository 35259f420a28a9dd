package io.everbook.engine.access;

import io.everbook.engine.session.SiteVersions;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Words;
import io.everbook.protocol.RecoverKeyDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The operator key that each member has most recently approved with {@code RecoverKey}. */
public final class RecoveryApprovals {
    private static final long VALID_NS = 3_600_000_000_000L;

    private final List<Approval> approvals = new ArrayList<>();

    private record Approval(int member, String name, String proof, long untilNs) {
    }

    RecoveryApprovals() {
    }

    /** Records a member's approval, and returns the number of members that now approve this key. */
    public int approve(final int member, final String name, final String proof, final long timeNs) {
        approvals.removeIf(each -> each.member() == member || each.untilNs() < timeNs);
        if (approvals.size() < SiteVersions.BOUND) {
            approvals.add(new Approval(member, name, proof, DueTimes.after(timeNs, VALID_NS)));
        }
        int count = 0;
        for (final Approval each : approvals) {
            count += each.name().equals(name) && each.proof().equals(proof) ? 1 : 0;
        }
        return count;
    }

    /** Whether no approval is stored. */
    public boolean isEmpty() {
        return approvals.isEmpty();
    }

    /** Discards all approvals, because they have been used or the members have changed. */
    public void clear() {
        approvals.clear();
    }

    /** Writes the complete state. */
    public void write(final LongConsumer out) {
        out.accept(approvals.size());
        approvals.forEach(approval -> {
            out.accept(approval.member());
            Words.writeText(out, approval.name());
            Words.writeText(out, approval.proof());
            out.accept(approval.untilNs());
        });
    }

    /** Reads what {@link #write} wrote. */
    public void read(final LongSupplier in) {
        for (int left = Words.within("the approvals of a key", in, 1, SiteVersions.BOUND); left > 0; left--) {
            approvals.add(new Approval((int) in.getAsLong(),
                Words.text("an approved key's name", in, RecoverKeyDecoder.nameLength()),
                Words.text("an approved key's proof", in, RecoverKeyDecoder.proofLength()), in.getAsLong()));
        }
    }
}
