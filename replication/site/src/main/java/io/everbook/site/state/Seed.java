package io.everbook.site.state;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.files.PrivateDirectories;
import io.everbook.site.PeerStatus;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.SyncedFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The state of the peer from which a site was seeded, against which the site is verified. The site keeps it in a file.
 *
 * @param chain that record's checksum.
 * @param logStart where the peer's log begins.
 * @param logEnd the peer's commit position.
 * @param generation to which that log belongs.
 */
public record Seed(String peer, long sequence, long chain, long logStart, long logEnd, int generation) {
    /** For a site that was not seeded. */
    public static final Seed NONE = new Seed("", 0, 0, 0, 0, 0);

    private static final String FILE = "seed";

    /** Returns the state that a peer's status reports. */
    public static Seed of(final PeerStatus status) {
        return new Seed(status.name(), status.sequence(), status.chain(), status.logStart(), status.commitPosition(),
            status.generation());
    }

    /** Reads the seed from a site's directory, or returns {@link #NONE}. */
    public static Seed read(final Path directory) {
        final Path file = directory.resolve(FILE);
        try {
            if (!Files.exists(file)) {
                return NONE;
            }
            final String[] words = Files.readString(file).trim().split(" ");
            return new Seed(words[0], Long.parseLong(words[1]), Long.parseUnsignedLong(words[2], 16),
                Long.parseLong(words[3]), Long.parseLong(words[4]), words.length > 5 ? Integer.parseInt(words[5]) : 0);
        } catch (final IOException | RuntimeException ex) {
            throw new EverbookException("cannot read " + file + ": " + ex + "; remove it", ex);
        }
    }

    /** Sets the end of the log to copy to 0. Once the site has voted, that copy would lack what it acknowledged. */
    public static void markUsed(final Path directory) {
        final Seed seed = read(directory);
        if (seed.logEnd > 0) {
            new Seed(seed.peer, seed.sequence, seed.chain, seed.logStart, 0, seed.generation).write(directory);
        }
    }

    /** Writes the seed to a site's directory. */
    public void write(final Path directory) {
        try {
            PrivateDirectories.create(directory);
            SyncedFile.write(directory.resolve(FILE), peer + " " + sequence + " " + Long.toHexString(chain) + " "
                + logStart + " " + logEnd + " " + generation + "\n");
        } catch (final IOException ex) {
            throw new EverbookException("cannot write to " + directory + ": " + ex, ex);
        }
    }

    /** Returns this, or {@link #NONE} in another generation, whose records can differ. */
    public Seed in(final Generation now) {
        return generation == now.number() ? this : NONE;
    }

    /** Throws if the record at the seed's sequence has another checksum. */
    public void require(final long atSequence, final long atChain) {
        if (atSequence == sequence && atChain != chain) {
            throw new EverbookException(Category.FATAL,
                "the site was seeded from " + peer + ", but at sequence " + sequence + " its chain is 0x"
                + Long.toHexString(atChain) + " and the chain of " + peer + " was 0x" + Long.toHexString(chain)
                + "; compare all sites with 'everbook status' and 'everbook journal diff'");
        }
    }
}
