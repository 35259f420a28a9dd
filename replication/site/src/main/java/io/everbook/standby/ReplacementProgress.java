package io.everbook.standby;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteMember;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Formats the progress messages of a {@link Replacement}, on the thread that runs it. */
final class ReplacementProgress {
    private final Consumer<String> lines;
    private final ReplacementStatusPoller sites;

    ReplacementProgress(final Consumer<String> lines, final ReplacementStatusPoller sites) {
        this.lines = lines;
        this.sites = sites;
    }

    void planned(final Plan plan) {
        lines.accept(sites.members() + " are the current members; the new members will be " + plan.members());
    }

    void howToStart(final SiteSet unlisted) {
        final SiteSet standbys = sites.listed().with(unlisted).without(sites.members());
        unlisted.stream().forEach(site -> lines.accept(sites.listed().has(site)
            ? "stop " + site.name() + ", list it as " + SiteMember.renderAll(List.of(site))
                + " in its own configuration file, and start it at the new address with its existing directory"
            : "copy another site's configuration FILE to the host of " + site.name() + ", and start that site after"
                + " running: everbook init --site " + site.name() + " --like FILE --members \""
                + sites.members().render() + "\" --standbys \"" + standbys.render() + '"'));
    }

    void listed(final SiteSet come) {
        lines.accept(come + " added to the list without a vote. To undo: --site " + come);
    }

    void catchingUp(final SiteSet coming) {
        coming.stream().forEach(site -> lines.accept(site.name() + " holds " + sequence(sites.of(site)) + " of "
            + sequence(sites.leader()) + " records"));
    }

    void migrated(final Plan plan, final SiteSet before, final SiteSet members, final long lastSequence) {
        lines.accept(members + " vote from sequence " + (lastSequence + 1) + " on"
            + (plan.keeps() ? wayBack(members.without(before), before.without(members)) : ""));
    }

    void dismissed(final SiteSet left) {
        lines.accept(left + " taken off the list: stop any processes that still run there");
    }

    void done() {
        lines.accept("for clients and gateways: " + sites.listed().render());
    }

    private static String wayBack(final SiteSet came, final SiteSet left) {
        return ". To undo:" + (came.isEmpty() ? "" : " --site " + came) + (left.isEmpty() ? "" : " --with " + left);
    }

    private static long sequence(final Optional<PeerStatus> status) {
        return status.map(PeerStatus::sequence).orElse(0L);
    }
}
