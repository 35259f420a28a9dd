package io.everbook.cli.cluster;

import io.everbook.api.MissingPolicyException;
import io.everbook.site.Difference;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteRules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Predicts from the sites' statuses what would happen if one site restarted with a given configuration. */
record RestartPreview(SiteConfig config, Map<Integer, PeerStatus> answers) {
    /** Returns the differences from the other sites and from the site's own running configuration. */
    List<Difference> differences() {
        return answers.values().stream().flatMap(status -> SiteRules.differences(config, status).stream()
            .map(each -> status.member() == config.member() && !each.key().startsWith("engine.")
                ? new Difference(each.key(), each.here(), each.site(), each.there(), "") : each)).toList();
    }

    /** Returns the reasons why the site would be refused or the exchange would stop. */
    List<String> obstacles() {
        final List<String> obstacles = new ArrayList<>();
        try {
            config.engine().requirePolicies();
        } catch (final MissingPolicyException ex) {
            obstacles.add(ex.getMessage());
        }
        final Set<String> seen = new HashSet<>();
        differences().stream().filter(each -> !each.isAllowed() && seen.add(each.refusal()))
            .forEach(each -> obstacles.add(each.what() + ". " + each.refusal()));
        if (answers.isEmpty()) {
            obstacles.add("no site responds, so nothing was compared; before a first start, use 'everbook doctor'");
        } else if (list().find(config.name()).isEmpty()) {
            obstacles.add("the running sites do not list " + config.name() + "; add it with 'everbook replace'");
        } else if (isRunning() && members().stream().anyMatch(this::isSelf) && spare() < 0) {
            obstacles.add("without " + config.name() + " no majority is ready, so the exchange would stop during the"
                + " restart");
        }
        return obstacles;
    }

    List<String> notes() {
        final List<String> notes = new ArrayList<>();
        if (isRunning() && answers.get(config.member()).leads() && members().size() > 1) {
            notes.add(config.name() + " is the leader; run 'everbook switchover' first to shorten the outage");
        }
        list().sites().stream().filter(site -> !answers.containsKey(site.id()) && !isSelf(site))
            .forEach(site -> notes.add(site.name() + " does not respond and was not compared"));
        Stream.concat(config.members().stream(), config.standbys().sites().stream())
            .filter(site -> !list().sites().contains(site)).forEach(site -> notes.add("the file's entry for "
                + site.name() + " differs from the site list set by 'everbook replace', which takes precedence: "
                + SiteMember.renderAll(list().sites())));
        return notes;
    }

    private SiteList list() {
        return SiteList.newest(config, answers.values());
    }

    private List<SiteMember> members() {
        return answers.values().stream().max(Comparator.comparingInt(PeerStatus::generation))
            .map(status -> status.members(config)).orElse(config.members());
    }

    /** Returns the number of ready members in excess of a majority, excluding this site. */
    private long spare() {
        return members().stream().filter(site -> !isSelf(site)).map(site -> answers.get(site.id()))
            .filter(status -> status != null && status.keepsUp()).count() - (members().size() / 2 + 1);
    }

    private boolean isRunning() {
        return answers.containsKey(config.member());
    }

    private boolean isSelf(final SiteMember site) {
        return site.id() == config.member();
    }
}
