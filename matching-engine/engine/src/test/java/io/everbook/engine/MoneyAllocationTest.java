package io.everbook.engine;

import com.sun.management.ThreadMXBean;
import io.everbook.api.AwaitSafe;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.protocol.MarkSafeEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.UUID;
import java.util.stream.IntStream;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.MoneyRig.ALICE;
import static io.everbook.engine.MoneyRig.BOB;
import static io.everbook.engine.MoneyRig.QUOTE;
import static io.everbook.engine.MoneyRig.WALLET;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * I25 for deposits, withdrawals and transfers, once the engine forgets as many request ids as it adds.
 */
@Tag(Suite.MEDIUM)
class MoneyAllocationTest {
    private static final int REMEMBERED = 65_536;
    private static final int ROUNDS = 500;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final EngineRig rig = new MoneyRig().log;
    private final MatchingEngine engine = rig.engine();
    private long id;
    private long entry;
    private long allocated;

    @Test
    void shouldAllocateNothingInSteadyState() {
        play(REMEMBERED);

        assertThat(IntStream.range(0, 8).mapToLong(i -> play(ROUNDS)).min()).hasValue(0);
        assertThat(engine.balance(0, QUOTE)).as("the fees of paid withdrawals").isEqualTo(id);
        assertThat(engine.balance(BOB, QUOTE)).as("the transfers").isEqualTo(id);
    }

    private long play(final int rounds) {
        allocated = 0;
        for (int i = 0; i < rounds; i++) {
            final Withdrawal terms = MoneyRig.terms(++id, 10);
            send(WALLET, MoneyRig.deposit(++entry, ALICE, 12));
            send(OPERATOR,
                new Transfer().requestId(new UUID(0, id)).fromAccount(ALICE).toAccount(BOB).asset(QUOTE).amount(1));
            send(OPERATOR, new RequestWithdrawal().terms(terms).expireTimeNs(9_000));
            send(WALLET, new CommitWithdrawal().terms(terms));
            send(101, new AwaitSafe());
            new MarkSafeEncoder().wrapAndApplyHeader(rig.command, 0, new MessageHeaderEncoder())
                .sequence(engine.sequence()).generation(0).standby(-1).header().session(0).commandNumber(0);
            apply(MoneyRig.SITES, MessageHeaderEncoder.ENCODED_LENGTH + MarkSafeEncoder.BLOCK_LENGTH);
            send(WALLET, new ClaimWithdrawal().entry(++entry).terms(terms));
            send(WALLET, new SettleWithdrawal().channel(1).claim(entry).entry(++entry).paid(true));
        }
        assertThat(engine.money().safeSequence()).isEqualTo(engine.sequence() - 3);
        return allocated;
    }

    private void send(final int session, final Command<?> command) {
        apply(session, command.encode(rig.command, 0, 1, session, rig.nextNumber(session), 0));
    }

    private void apply(final long connection, final int length) {
        final long before = threads.getCurrentThreadAllocatedBytes();
        engine.apply(engine.sequence() + 1, engine.timeNs(), connection, rig.command, 0, length, rig.events);
        allocated += threads.getCurrentThreadAllocatedBytes() - before;
    }
}
