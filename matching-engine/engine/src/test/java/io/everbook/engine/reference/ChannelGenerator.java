package io.everbook.engine.reference;

import io.everbook.protocol.ChannelState;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Random channels, daily limits, marks and promotions: the conditions under which money moves.
 */
final class ChannelGenerator {
    /** The sessions of the two wallet services. */
    static final int WALLET = 71;
    static final int BANK = 72;
    /** The WITHDRAW sessions of the operator and of participant 2. */
    static final int BACK_OFFICE = 73;
    static final int TREASURER = 74;
    /** An asset that is defined but not traded. */
    static final int CASH = 51;
    /** An asset whose amounts are close to 2^63. */
    static final int HUGE = 52;

    private final Chance chance;
    private final ReferenceState state;

    ChannelGenerator(final Chance chance, final ReferenceState state) {
        this.chance = chance;
        this.state = state;
    }

    /**
     * What is rejected before logic version 7. An engine that starts at that version does not count the MarkSafe, so
     * the sender is a session that the rest of the run can do without.
     */
    static Map<CommandBytes, Long> beforeUpgrade() {
        final Map<CommandBytes, Long> world = new LinkedHashMap<>();
        IntStream.rangeClosed(CommandBytes.SET_SAFETY, CommandBytes.TRANSFER)
            .forEach(template -> world.put(of(template, 22), 3L));
        sessions(world);
        return world;
    }

    static Map<CommandBytes, Long> world() {
        final Map<CommandBytes, Long> world = new LinkedHashMap<>();
        sessions(world);
        world.put(of(CommandBytes.DEFINE_ASSET, 1).putI32(48, CASH), 1L);
        world.put(of(CommandBytes.DEFINE_ASSET, 1).putI32(48, HUGE), 1L);
        world.put(define(1_023, BANK), 1L);
        world.put(define(1, WALLET), 1L);
        return world;
    }

    private static void sessions(final Map<CommandBytes, Long> world) {
        for (int id = WALLET; id <= TREASURER; id++) {
            final int participant = id == BANK || id == TREASURER ? 2 : 1;
            final int role = id <= BANK ? ReferenceSession.CUSTODY : ReferenceSession.WITHDRAW;
            world.put(DefinitionGenerator.session(1, new int[] {id, participant, 8, role}, 0), 1L);
            world.put(DefinitionGenerator.logon(id), (long) participant);
        }
    }

    static CommandBytes of(final int template, final int session) {
        return CommandBytes.of(template, session, 0, 0);
    }

    private static CommandBytes define(final int channel, final int session) {
        return of(CommandBytes.DEFINE_CHANNEL, 1).putI32(48, channel).putI32(52, session);
    }

    CommandBytes command() {
        final ReferenceChannel channel = chance.oneOf(state.channels.values());
        if (channel.state != ChannelState.OPEN && chance.percent(30)) {
            return channel.state == ChannelState.SUSPENDED && chance.percent(50) ? define(channel.id, WALLET)
                : of(CommandBytes.RESUME_CHANNEL, channel.session.id).putI64(48, channel.entries.size() + error())
                    .putI32(56, channel.id).putI32(60, state.generation() + error());
        }
        return switch (chance.below(16)) {
            case 0 -> define(chance.percent(90) ? channel.id : chance.oneOf(0, 1_024),
                chance.oneOf(WALLET, BANK, WALLET, BANK, TREASURER, 99)).putU8(56, chance.oneOf(0, 0, 0, 0, 1, 1, 2));
            case 1 -> of(CommandBytes.QUERY_CHANNEL, chance.oneOf(1, WALLET, BANK)).putI32(56, channel.id + error())
                .putI64(48, state.withdrawals.isEmpty() ? 0 : chance.oneOf(state.withdrawals).id - chance.below(2));
            case 2, 3 -> of(CommandBytes.SET_WITHDRAWAL_LIMIT, 1).putI32(56, chance.oneOf(0, 1, 2, CASH, CASH, HUGE))
                .putI64(48, chance.oneOf(-2, -1, -1, 0, 500, 800, 1_000, 1_500, 3_000));
            case 4 -> of(CommandBytes.SET_SAFETY, 1).putU8(56, chance.oneOf(0, 1, 2, 2, 2, 3))
                .putI64(48, chance.oneOf(0, 0, 0, 99_999_999, 100_000_000));
            case 5, 6, 7 -> of(CommandBytes.AWAIT_SAFE, chance.oneOf(1, 11, 11, 11, WALLET, TREASURER));
            case 8 -> succession();
            case 9 -> DefinitionGenerator.session(1, new int[] {chance.between(75, 79), chance.between(1, 3), 2,
                chance.between(16, 64)}, 0);
            default -> of(CommandBytes.MARK_SAFE, 0).putI64(48, markedSequence())
                .putI32(56, state.generation() + error()).putI32(60, state.standby + error());
        };
    }

    private long markedSequence() {
        return state.withdrawals.isEmpty() || chance.percent(60) ? state.sequence + chance.oneOf(1, 0, 0, -1, -9, -30)
            : chance.oneOf(state.withdrawals).commitSequence - chance.below(2);
    }

    private CommandBytes succession() {
        if (chance.percent(50)) {
            return of(CommandBytes.GENERATION_STARTED, 0).putI32(48, state.generation() + chance.oneOf(0, 31, 32, 33))
                .putI32(56, chance.oneOf(0, 0, 1));
        }
        return of(CommandBytes.SITE_DECREE, 0).putI64(48, state.standbyNamedAt + error())
            .putI32(56, state.generation() + error()).putI32(60, chance.between(3, 4)).putI32(64, chance.between(3, 4))
            .putI32(68, chance.below(32)).putU8(72, chance.oneOf(1, 1, 2, 2, 3, 4));
    }

    private int error() {
        return chance.percent(88) ? 0 : chance.oneOf(-1, 1);
    }
}
