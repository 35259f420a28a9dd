package io.everbook.testkit.verify.simulation;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Links between sites and clients that can be cut, lossy or slow. Like an Aeron stream, each link keeps its order. */
final class SimulatedNetwork {
    private final World world;
    private final Link[][] links = new Link[World.NODES][World.NODES];

    private record Packet(int dueTick, Runnable delivery) {
    }

    /** One direction between two nodes. Each fault lasts until a tick. */
    static final class Link {
        int cutUntil;
        int lossyUntil;
        int slowUntil;
        private final Queue<Packet> packets = new ArrayDeque<>();
    }

    SimulatedNetwork(final World world) {
        this.world = world;
        for (final Link[] from : links) {
            Arrays.setAll(from, to -> new Link());
        }
    }

    void send(final int from, final int to, final Runnable delivery) {
        final Link link = links[from][to];
        if (world.tick >= link.cutUntil && (world.tick >= link.lossyUntil || world.random.nextInt(3) > 0)) {
            link.packets.add(
                new Packet(world.tick + (world.tick < link.slowUntil ? world.random.nextInt(8) : 0), delivery));
        }
    }

    void deliver(final int to) {
        for (final Link[] from : links) {
            final Queue<Packet> packets = from[to].packets;
            while (!packets.isEmpty() && packets.peek().dueTick <= world.tick) {
                packets.remove().delivery.run();
            }
        }
    }

    /** A process takes longer to start than a packet lives. */
    void onStart(final int node) {
        for (int other = 0; other < World.NODES; other++) {
            links[node][other].packets.clear();
            links[other][node].packets.clear();
        }
    }

    boolean connects(final int one, final int other) {
        return world.tick >= links[one][other].cutUntil && world.tick >= links[other][one].cutUntil;
    }

    /** Changes the links that lead out of a set of nodes. */
    void outOf(final int nodes, final Consumer<Link> change) {
        for (int from = 0; from < World.NODES; from++) {
            for (int to = 0; to < World.NODES; to++) {
                if ((nodes >> from & 1) == 1 && (nodes >> to & 1) == 0) {
                    change.accept(links[from][to]);
                }
            }
        }
    }

    void heal() {
        Stream.of(links).flatMap(Stream::of).forEach(link -> {
            link.cutUntil = 0;
            link.lossyUntil = 0;
            link.slowUntil = 0;
        });
    }
}
