package io.everbook.perpetuals.search;

import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.search.Group.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Evolves sequences of moves: it mutates those that gained most, or else came closest to a bankruptcy. */
record Search(int logicVersion, PerpetualSettings settings, List<Move.Kind> kinds, long seed) {
    private static final int POPULATION = 16;
    private static final int FIRST_MOVES = 12;
    private static final int MAX_MOVES = 40;
    private static final Comparator<Play> BEST_FIRST = Comparator
        .<Play>comparingLong(play -> -Math.max(0, play.outcome.gain())).thenComparingLong(play -> -play.outcome.paid())
        .thenComparingLong(play -> play.outcome.lowestCover());

    record Play(List<Move> moves, Outcome outcome, List<String> log) {
    }

    /** Returns the first play that reaches the goal, or else the best one. Either is shrunk and printed. */
    Play run(final int plays, final Predicate<Outcome> goal) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Play> best = new ArrayList<>();
        for (int count = 1; count <= plays; count++) {
            final Play play = play(best.size() < POPULATION || random.nextInt(5) == 0
                ? Stream.generate(() -> Move.random(random, kinds)).limit(FIRST_MOVES).toList()
                : mutate(Move.pick(random, best).moves, Move.pick(random, best).moves, random));
            if (goal.test(play.outcome)) {
                return report(count, shrink(play, fewer -> goal.test(fewer.outcome)));
            }
            // An equal play replaces the older one, so that the population drifts and stays varied.
            best.removeIf(other -> BEST_FIRST.compare(other, play) == 0);
            best.add(play);
            best.sort(BEST_FIRST);
            best.subList(Math.min(POPULATION, best.size()), best.size()).clear();
        }
        return report(plays, shrink(best.get(0), fewer -> BEST_FIRST.compare(fewer, best.get(0)) <= 0));
    }

    private List<Move> mutate(final List<Move> parent, final List<Move> other, final SplittableRandom random) {
        final List<Move> moves = new ArrayList<>(parent);
        do {
            final int at = random.nextInt(moves.size());
            switch (random.nextInt(8)) {
                case 0 -> moves.set(at, Move.random(random, kinds));
                case 1 -> moves.addAll(at, other.subList(random.nextInt(other.size()), other.size()));
                case 2 -> moves.subList(Math.max(1, at), Math.min(moves.size(), at + 2)).clear();
                case 3, 4, 5 -> moves.add(at + random.nextInt(2), Move.random(random, kinds));
                default -> moves.set(at, moves.get(at).vary(random));
            }
        } while (random.nextInt(3) > 0);
        return moves.subList(0, Math.min(MAX_MOVES, moves.size()));
    }

    private Play shrink(final Play found, final Predicate<Play> isAsGood) {
        Play play = found;
        for (int at = found.moves.size() - 1; at >= 0; at--) {
            final List<Move> moves = new ArrayList<>(play.moves);
            moves.remove(at);
            final Play fewer = play(moves);
            play = isAsGood.test(fewer) ? fewer : play;
        }
        return play;
    }

    private Play play(final List<Move> moves) {
        final Group group = new Group(logicVersion, settings);
        return new Play(moves, group.play(moves), group.log);
    }

    private Play report(final int plays, final Play play) {
        System.out.println("-Deverbook.seed=" + seed + ", logic version " + logicVersion + ", " + plays + " plays: "
            + play.outcome + "\n  " + String.join("\n  ", play.log));
        return play;
    }
}
