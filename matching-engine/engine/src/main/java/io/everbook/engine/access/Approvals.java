package io.everbook.engine.access;

import io.everbook.api.Command;
import io.everbook.api.internal.Template;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.Words;
import io.everbook.protocol.DefineKeyDecoder;
import io.everbook.protocol.RequireApprovalDecoder;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Holds the command types that require dual control, and the proposals that await approval. A proposal is stored in
 * full, because the approver could construct a different command with the same 64-bit digest.
 */
public final class Approvals {
    private static final int TEMPLATES = Template.LAST_COMMAND_ID + 1;
    private static final int BOUND = 256;
    private static final int WORDS_MAX = Command.MAX_ENCODED_LENGTH / Long.BYTES;
    private static final long PATIENCE_NS = 3_600_000_000_000L;

    private final boolean[] required = new boolean[TEMPLATES];
    private final List<Proposal> proposals = new ArrayList<>();
    private int count;

    private record Proposal(int key, long untilNs, long[] content) {
    }

    /** Whether any command requires dual control. */
    public boolean isAnyRequired() {
        return count > 0;
    }

    /**
     * Whether a command requires dual control. Defining keys and lifting the rule must require it too, or one person
     * could bypass it.
     */
    public boolean isRequired(final int template) {
        return count > 0 && (required[template]
            || template == DefineKeyDecoder.TEMPLATE_ID || template == RequireApprovalDecoder.TEMPLATE_ID);
    }

    /** {@return the templates that require dual control, in ascending order} */
    public List<Integer> required() {
        final List<Integer> templates = new ArrayList<>();
        for (int template = 0; template < TEMPLATES; template++) {
            if (isRequired(template)) {
                templates.add(template);
            }
        }
        return List.copyOf(templates);
    }

    /** Sets whether a command requires dual control. */
    public void require(final int template, final boolean isRequired) {
        count += Boolean.compare(isRequired, required[template]);
        required[template] = isRequired;
    }

    /** {@return the key that proposed this command within the last hour, or 0} The proposal is removed. */
    public int take(final long[] content, final long timeNs) {
        proposals.removeIf(proposal -> proposal.untilNs() < timeNs);
        for (int i = 0; i < proposals.size(); i++) {
            if (Arrays.equals(proposals.get(i).content(), content)) {
                return proposals.remove(i).key();
            }
        }
        return 0;
    }

    /** Stores a proposal for one hour. Returns false if too many are pending. */
    public boolean propose(final int key, final long[] content, final long timeNs) {
        return proposals.size() < BOUND
            && proposals.add(new Proposal(key, DueTimes.after(timeNs, PATIENCE_NS), content));
    }

    /** Forgets what a key has proposed. */
    public void withdraw(final int key) {
        proposals.removeIf(proposal -> proposal.key() == key);
    }

    void write(final LongConsumer out) {
        out.accept(count);
        for (int template = 0; template < TEMPLATES; template++) {
            if (required[template]) {
                out.accept(template);
            }
        }
        out.accept(proposals.size());
        for (int i = 0; i < proposals.size(); i++) {
            write(proposals.get(i), out);
        }
    }

    private static void write(final Proposal proposal, final LongConsumer out) {
        out.accept(proposal.key());
        out.accept(proposal.untilNs());
        out.accept(proposal.content().length);
        for (final long word : proposal.content()) {
            out.accept(word);
        }
    }

    void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            require(Words.within("a command under dual control", in, 1, TEMPLATES - 1), true);
        }
        for (int left = Words.within("the proposals", in, 0, BOUND); left > 0; left--) {
            final Proposal proposal = new Proposal(Words.within("a proposal's key", in, 1, Integer.MAX_VALUE),
                in.getAsLong(), new long[Words.within("a proposal's length", in, 1, WORDS_MAX)]);
            Arrays.setAll(proposal.content(), i -> in.getAsLong());
            proposals.add(proposal);
        }
    }
}
