package io.everbook.jmh.pipeline;

import io.everbook.api.Durability;

import java.nio.file.Path;
import java.util.function.BiFunction;

/**
 * An exchange with its settings, which is opened again for each round.
 *
 * @param name the name in reports.
 * @param parent the directory in which each round creates its own directory.
 * @param factory opens the exchange in an empty directory.
 */
record Contender(String name, Path parent, BiFunction<Path, Responses, Pipeline> factory) {
    static Contender everbook(final Path parent, final Durability durability, final Variant variant) {
        final boolean syncs = durability == Durability.DISK;
        return new Contender(variant.label, parent, (directory, to) -> variant.hasManyInstruments()
            ? new MarketsPipeline(directory, syncs, variant == Variant.CONTROLS, to)
            : variant.batches ? new BatchPipeline(directory, syncs, variant.venue, to)
            : new EverbookPipeline(directory, syncs, variant.venue, 0, to));
    }

    static Contender largeVenue(final Path parent, final Durability durability, final int resting) {
        return new Contender("Everbook, large venue", parent,
            (directory, to) -> new EverbookPipeline(directory, durability == Durability.DISK, true, resting, to));
    }

    static Contender idleLoop(final Path parent) {
        return new Contender("idle loop", parent, (directory, to) -> new IdleLoop(to));
    }

    static Contender peer(final Path parent, final PeerSetting setting) {
        return new Contender(
            "exchange-core " + setting, parent, (directory, to) -> new ThreadedPeer(directory, setting, to));
    }

    static Contender untunedPeer(final Path parent) {
        return new Contender("exchange-core untuned", parent, peer(parent, PeerSetting.STANDARD).factory);
    }

    static Contender serialPeer(final Path parent) {
        return new Contender("exchange-core's stages on one thread", parent, SerialPeer::new);
    }
}
