package io.everbook.site.replication;

import io.everbook.protocol.SiteBeaconDecoder;
import io.everbook.protocol.SiteBeaconEncoder;
import io.everbook.site.generation.Generation;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * What a site tells the others of itself.
 *
 * @param generation the one in its file.
 * @param sequence   the last of its journal.
 * @param role       as a status has it.
 * @param hops       0: it leads, or follows a leader; n: its source has n - 1; {@link #NONE}: nothing new reaches it.
 * @param leader     that it hears itself.
 * @param agreement  a hash of what decides records in the upper half, of all that members agree on in the lower.
 */
public record Beacon(
    int site,
    Generation generation,
    long sequence,
    long logPosition,
    int role,
    int hops,
    int leader,
    long agreement,
    Want want,
    Muster muster) {
    /** In place of a site, or of hops. */
    public static final int NONE = -1;
    /** The role of a site that follows without a vote. */
    public static final int STANDBY = 4;
    /** The role of one whose records are of no use to anybody. */
    public static final int SUPERSEDED = 5;

    /** The feed that a standby wants: behind which record, with which chain. Another id is another feed. */
    public record Want(int source, long id, long behind, long chain) {
        /** Of a site that is fed by nobody. */
        public static final Want NOTHING = new Want(NONE, 0, 0, 0);
    }

    /**
     * How sites get ready for a planned move.
     *
     * @param called a bit for each that this one is about to begin a generation with.
     * @param forced up to where its journal is known to be on the disk.
     */
    public record Muster(int called, long forced) {
    }

    /** Whether it leads. */
    public boolean leads() {
        return leader == site;
    }

    /** Whether its records are those of that generation. */
    public boolean isOf(final Generation other) {
        return generation.number() == other.number() && role != SUPERSEDED;
    }

    /** Whether its journal is for a standby in that generation, which may lack the last records before a move. */
    boolean feeds(final Generation other) {
        return isOf(other) || role != SUPERSEDED && generation.isMoveFrom(other);
    }

    /** Whether both would make the same record of a command. */
    boolean decidesAs(final long otherAgreement) {
        return (agreement ^ otherAgreement) >>> Integer.SIZE == 0;
    }

    /** Whether the others should hear it at once. */
    boolean isNewsAfter(final Beacon last) {
        return last == null || generation != last.generation || want != last.want || role != last.role
            || hops != last.hops || leader != last.leader || muster.called != last.muster.called;
    }

    SiteBeaconEncoder encode(final SiteBeaconEncoder to, final int siteList) {
        final byte[] text = generation.render().getBytes(UTF_8);
        return to.sequence(sequence).logPosition(logPosition).agreement(agreement)
            .wantId(want.id).wantBehind(want.behind).wantChain(want.chain).source(want.source)
            .site(site).role(role).hops(hops).leader(leader).siteList(siteList)
            .forced(muster.forced).called(muster.called).pad1(0)
            .putGeneration(text, 0, text.length);
    }

    static Beacon decode(final SiteBeaconDecoder from) {
        final byte[] text = new byte[from.generationLength()];
        from.getGeneration(text, 0, text.length);
        return new Beacon(from.site(), Generation.parse("a beacon", new String(text, UTF_8)), from.sequence(),
            from.logPosition(), from.role(), from.hops(), from.leader(), from.agreement(),
            new Want(from.source(), from.wantId(), from.wantBehind(), from.wantChain()),
            new Muster(from.called(), from.forced()));
    }
}
