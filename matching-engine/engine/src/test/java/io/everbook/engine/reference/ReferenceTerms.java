package io.everbook.engine.reference;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An instrument's scale, tick table and prices of calls: the newest ChangeInstrumentTerms itself, read field by field.
 *
 * @param command as it was sent.
 */
record ReferenceTerms(CommandBytes command) {
    static final ReferenceTerms NONE =
        new ReferenceTerms(CommandBytes.of(CommandBytes.CHANGE_INSTRUMENT_TERMS, 0, 0, 0));

    private static final int ROWS = 20;

    /** Multipliers and divisors, then decimals. */
    List<Long> scale() {
        return List.of(command.i64(48), command.i64(56), command.i64(64), command.i64(72),
            (long) command.u8(400), (long) command.u8(401));
    }

    boolean hasScale() {
        return !scale().equals(NONE.scale());
    }

    boolean scalesQuantities() {
        return command.i64(48) != command.i64(56);
    }

    boolean scalesAmounts() {
        return command.i64(64) != command.i64(72);
    }

    int decimals(final boolean ofBase) {
        return command.u8(ofBase ? 400 : 401);
    }

    private BigInteger factor(final int at) {
        return Sums.big(Math.max(1, command.i64(at)));
    }

    BigInteger divisor() {
        return factor(72);
    }

    BigInteger baseUnits(final long quantity) {
        return Sums.big(quantity).multiply(factor(48)).divide(factor(56));
    }

    /** What a trade is worth, times the divisor. */
    BigInteger exactly(final long price, final long quantity) {
        return Sums.notional(price, quantity).multiply(factor(64));
    }

    /** Rounded toward zero. */
    BigInteger worth(final long price, final long quantity) {
        return exactly(price, quantity).divide(divisor());
    }

    /** Rounded up. */
    BigInteger cost(final long price, final long quantity) {
        return Sums.floor(exactly(price, quantity).negate(), divisor()).negate();
    }

    boolean overflows(final long price, final long quantity) {
        return (scalesAmounts() ? Sums.isCapped(worth(price, quantity)) : worth(price, quantity).bitLength() > 63)
            || scalesQuantities() && Sums.isCapped(baseUnits(quantity));
    }

    /** From where, and which tick. */
    List<long[]> rows() {
        return IntStream.range(0, ROWS).mapToObj(this::row).takeWhile(row -> row[1] != 0).toList();
    }

    private long[] row(final int row) {
        return new long[] {command.i64(80 + 8 * row), command.i64(240 + 8 * row)};
    }

    boolean callsEveryTick() {
        return command.u8(402) == 1;
    }

    boolean tiesAtTheTurn() {
        return command.u8(403) == 1;
    }

    boolean areValid() {
        final List<long[]> rows = rows();
        return (!hasScale() || Math.max(decimals(true), decimals(false)) <= 30
            && scale().stream().limit(4).allMatch(factor -> factor >= 1 && factor <= 1_000_000_000_000_000_000L))
            && IntStream.range(rows.size(), ROWS).allMatch(row -> Arrays.equals(row(row), new long[2]))
            && rows.stream().allMatch(row -> row[1] > 0 && row[0] % row[1] == 0)
            && IntStream.range(1, rows.size()).allMatch(i ->
                row(i)[0] > row(i - 1)[0] && row(i)[0] % row(i - 1)[1] == 0);
    }

    boolean fit(final ReferenceInstrument i) {
        return rows().stream().allMatch(row -> row[1] % i.tickSize == 0) && (Sums.isCapped(baseUnits(i.lotSize))
            || Sums.big(i.lotSize).multiply(factor(48)).mod(factor(56)).signum() == 0);
    }
}
