package io.everbook.site.promotion;

import io.everbook.api.Epoch;
import io.everbook.site.generation.GenerationState;
import io.everbook.site.generation.Obstacle;
import io.everbook.site.generation.SyncedFile;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.SiteState;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Whether this site may be promoted. The log says who has the right; a site that passes it on gives it up on its disk
 * first, since it may never see the record that the next one sees. Safe for several threads.
 */
public final class PromotionRight {
    private final SiteResources ground;
    private final GenerationState standing;
    private final Path file;
    private volatile String renounced;

    /** Reads from the site's directory whether it has renounced promotion. */
    public PromotionRight(final SiteResources ground) {
        this.ground = ground;
        standing = ground.state.standing();
        file = ground.config.directory().resolve("renounced");
        renounced = SyncedFile.read(file);
    }

    /** What prevents a promotion now. */
    public Obstacle obstacle() {
        final SiteState.Moment now = ground.state.read();
        final int self = ground.config.member();
        final long sequence = Math.max(now.sequence(), ground.state.journalEnd());
        if (standing.duty() == GenerationState.Duty.SUPERSEDED) {
            return Obstacle.SUPERSEDED;
        }
        if (sequence == 0) {
            return Obstacle.EMPTY;
        }
        if (self >= Epoch.SITES || Epoch.generationAfter(standing.generation().number(), self) > Epoch.GENERATION_MAX) {
            return Obstacle.NO_NUMBER;
        }
        if (ground.config.quarantine().contains(sequence + 1)) {
            return Obstacle.QUARANTINED;
        }
        if (Files.exists(ground.directory.differs())) {
            return Obstacle.DIFFERS;
        }
        return Epoch.generation(now.epoch()) == standing.generation().number() ? right(self) : Obstacle.NOBODY_NAMED;
    }

    /** Gives up the right as it is named now. */
    public void renounce() {
        SyncedFile.write(file, naming() + "\n");
        renounced = naming();
    }

    /** An only standby has no rival. */
    private Obstacle right(final int self) {
        final int heir = standing.heir().site();
        if (heir < 0) {
            return ground.roster().standbys().equals(List.of(ground.config.self()))
                ? Obstacle.NONE : Obstacle.NOBODY_NAMED;
        }
        if (heir != self) {
            return Obstacle.OF_ANOTHER;
        }
        return renounced.equals(naming()) ? Obstacle.PASSED_ON : Obstacle.NONE;
    }

    private String naming() {
        return "generation=" + standing.generation().number() + " namedAt=" + standing.heir().namedAt();
    }
}
