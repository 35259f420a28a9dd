package io.everbook.site.protocol;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the highest commit position that each member of this generation has announced, with its term. A log never
 * falls below either, so a member that starts with less has gone back, whatever happened to its disk.
 *
 * <p>A position matters when its member is away. It is stored then, when this site stops, and once a minute.
 */
final class MemberPositions {
    private static final String FILE = "positions";
    private static final Pattern ENTRY = Pattern.compile("(?m)^(\\d{1,9})=(\\d{1,18})$");
    /** Terms have lines of their own, which older builds skip. */
    private static final Pattern TERM = Pattern.compile("(?m)^term\\.(\\d{1,9})=(\\d{1,18})$");
    private static final Pattern COVERED = Pattern.compile("(?m)^covered=(\\d{1,18})$");
    private static final long AWAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final SiteView view;
    private final Map<Integer, LogPosition> positions = new TreeMap<>();
    private Map<Integer, LogPosition> stored = Map.of();
    private long storedNs;
    private long covered;

    MemberPositions(final SiteView view) {
        this.view = view;
    }

    /** Whether this site has prepared a log for its generation before. */
    boolean isStored() {
        return view.ports.disk().read(FILE).startsWith(heading());
    }

    /** Call it when the log's files belong to the site's generation. */
    void start() {
        positions.clear();
        covered = 0;
        if (isStored()) {
            final String text = view.ports.disk().read(FILE);
            COVERED.matcher(text).results().forEach(entry -> covered = Long.parseLong(entry.group(1)));
            readPositions(text);
            stored = Map.copyOf(positions);
            storedNs = view.nowNs;
        } else {
            write();
        }
    }

    void update(final Beacon own) {
        remember(own);
        view.current.forEach(this::remember);
        final long ageNs = view.nowNs - storedNs;
        if (ageNs >= INTERVAL_NS || ageNs >= AWAY_NS && positions.keySet().stream().anyMatch(this::isUrgent)) {
            store();
        }
    }

    void store() {
        if (!positions.equals(stored) && !view.shared.state().isFinal()) {
            write();
        }
    }

    Map<Integer, LogPosition> all() {
        return Map.copyOf(positions);
    }

    /** Whether a member is known to have taken part in this generation. */
    boolean hasSeen(final int member) {
        return positions.containsKey(member);
    }

    /** Whether this site's log has reached further than that, as far as it or any site that responds remembers. */
    boolean hasPassed(final LogPosition logEnd) {
        return isLost(positions.getOrDefault(view.self, LogPosition.START), logEnd) || isLostByPeersMemory(logEnd);
    }

    /** The other members hold what this site has lost, so that loss no longer counts while the site catches up. */
    void onCovered() {
        covered = Stream.concat(view.current.stream().map(peer -> peer.position().committed()), peersMemory())
            .reduce(positions.getOrDefault(view.self, LogPosition.START), LogPosition::later).position();
        write();
    }

    private boolean isLostByPeersMemory(final LogPosition logEnd) {
        return peersMemory().anyMatch(committed -> isLost(committed, logEnd));
    }

    /** Both {@code committed} and {@code covered} lie in the one committed log, so their comparison needs no term. */
    private boolean isLost(final LogPosition committed, final LogPosition logEnd) {
        return committed.position() > covered && !logEnd.reaches(committed);
    }

    private Stream<LogPosition> peersMemory() {
        return view.current.stream().map(this::rememberedBy);
    }

    /** The memory of a standby counts like that of a member. */
    private LogPosition rememberedBy(final Beacon peer) {
        return peer.remembered().getOrDefault(view.self, LogPosition.START);
    }

    private void remember(final Beacon site) {
        if (site.position().committed().position() > 0 && site.history().number() == view.history().number()) {
            positions.merge(site.site(), site.position().committed(), LogPosition::later);
        }
    }

    private void readPositions(final String text) {
        ENTRY.matcher(text).results().forEach(entry ->
            positions.put(Integer.valueOf(entry.group(1)), new LogPosition(0, Long.parseLong(entry.group(2)))));
        TERM.matcher(text).results().forEach(entry -> positions.computeIfPresent(Integer.valueOf(entry.group(1)),
            (member, known) -> new LogPosition(Long.parseLong(entry.group(2)), known.position())));
    }

    private boolean isUrgent(final int member) {
        final Peers.Received heard = view.peers.of(member);
        return !stored.containsKey(member)
            || heard != null && view.nowNs - heard.atNs() >= AWAY_NS
                && !stored.get(member).equals(positions.get(member));
    }

    private void write() {
        view.ports.disk().write(FILE, heading() + "\ncovered=" + covered + positions.entrySet().stream()
            .map(entry -> "\n" + entry.getKey() + "=" + entry.getValue().position() + "\nterm." + entry.getKey() + "="
                + entry.getValue().term()).collect(Collectors.joining()));
        stored = Map.copyOf(positions);
        storedNs = view.nowNs;
    }

    private String heading() {
        return "generation=" + view.history().number() + " chain="
            + Long.toHexString(view.history().generation().chain()) + " positions:";
    }
}
