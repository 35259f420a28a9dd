package io.everbook.perpetuals.search;

import java.util.List;
import java.util.SplittableRandom;

/**
 * One step of a group of accounts, or of the world around it. Sizes and prices are relative, so that a move keeps its
 * meaning when earlier ones change.
 *
 * @param kind what happens.
 * @param account the acting account. The next one is its partner.
 * @param instrument the perpetual.
 * @param share the signed size, in thousandths of the position if the move reduces, and else of what is affordable.
 * @param offset the price's distance from the mark, or the move of the index, in basis points.
 * @param reduces whether orders are reduce-only.
 * @param waitMs how long a WAIT lasts.
 */
record Move(Kind kind, int account, int instrument, int share, int offset, boolean reduces, long waitMs) {
    enum Kind {
        ORDER, TRADE, AMEND, CANCEL, TRANSFER, WITHDRAW, LEVERAGE, MODE, MARGIN, WAIT, AUCTION, HALT, RESUME, GAP,
        DUST, ICEBERGS, PEGS, STOPS, EXPIRIES, SWEEP, CROWD
    }

    private static final List<Integer> SHARES = List.of(1_000, 1_000, 970, 970, 500, 100, 40, 1);
    private static final List<Integer> OFFSETS = List.of(0, 0, 0, 1, 10, 25, 50, 100, 200, 450, 1_000, 3_000, 9_999);
    private static final List<Long> WAITS_MS = List.of(1_000L, 15_000L, 200_000L, 200_000L, 3_600_000L, 28_800_000L);

    static Move random(final SplittableRandom random, final List<Kind> kinds) {
        return new Move(pick(random, kinds), 1 + random.nextInt(Group.ACCOUNTS), random.nextInt(5) == 0 ? 2 : 1,
            signed(random, SHARES), signed(random, OFFSETS), random.nextInt(3) == 0, pick(random, WAITS_MS));
    }

    /** Draws one of the terms again. */
    Move vary(final SplittableRandom random) {
        final Move other = random(random, List.of(kind));
        final int term = random.nextInt(6);
        return new Move(kind, term == 0 ? other.account : account, instrument, term == 1 ? other.share : share,
            term == 2 || term == 3 ? other.offset : offset, term == 4 != reduces, term == 5 ? other.waitMs : waitMs);
    }

    int partner() {
        return account % Group.ACCOUNTS + 1;
    }

    static <T> T pick(final SplittableRandom random, final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static int signed(final SplittableRandom random, final List<Integer> choices) {
        return pick(random, choices) * (random.nextBoolean() ? 1 : -1);
    }
}
