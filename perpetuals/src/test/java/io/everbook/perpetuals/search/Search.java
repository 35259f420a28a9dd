package io.everbook.perpetuals.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Evolves sequences of moves, by mutating those with the best outcomes. */
record Search<O>(
    int logicVersion, Function<List<Move>, Play<O>> player, Comparator<O> bestFirst, List<Move.Kind> kinds, long seed) {
    private static final int POPULATION = 16;
    private static final int FIRST_MOVES = 12;
    private static final int MAX_MOVES = 40;

    record Play<O>(List<Move> moves, O outcome, List<String> log) {
    }

    /** Returns the first play that reaches the goal, or else the best one. Either is shrunk and printed. */
    Play<O> run(final int plays, final Predicate<O> goal) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Play<O>> best = new ArrayList<>();
        for (int count = 1; count <= plays; count++) {
            final Play<O> play = player.apply(best.size() < POPULATION || random.nextInt(5) == 0
                ? Stream.generate(() -> Move.random(random, kinds)).limit(FIRST_MOVES).toList()
                : mutate(Move.pick(random, best).moves, Move.pick(random, best).moves, random));
            if (goal.test(play.outcome)) {
                return report(count, shrink(play, fewer -> goal.test(fewer.outcome)));
            }
            // An equal play replaces the older one, so that the population drifts and stays varied.
            best.removeIf(other -> bestFirst.compare(other.outcome, play.outcome) == 0);
            best.add(play);
            best.sort(Comparator.comparing(Play::outcome, bestFirst));
            best.subList(Math.min(POPULATION, best.size()), best.size()).clear();
        }
        final Play<O> first = best.get(0);
        return report(plays, shrink(first, fewer -> bestFirst.compare(fewer.outcome, first.outcome) <= 0));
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

    private Play<O> shrink(final Play<O> found, final Predicate<Play<O>> isAsGood) {
        Play<O> play = found;
        for (int at = found.moves.size() - 1; at >= 0; at--) {
            final List<Move> moves = new ArrayList<>(play.moves);
            moves.remove(at);
            final Play<O> fewer = player.apply(moves);
            play = isAsGood.test(fewer) ? fewer : play;
        }
        return play;
    }

    private Play<O> report(final int plays, final Play<O> play) {
        System.out.println("-Deverbook.seed=" + seed + ", logic version " + logicVersion + ", " + plays + " plays: "
            + play.outcome + "\n  " + String.join("\n  ", play.log));
        return play;
    }
}
