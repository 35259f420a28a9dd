package io.everbook.testkit.verify.fault;

import com.google.gson.JsonObject;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.SiteProcess;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The roles that the operator's commands have given to the sites of a run. Faults choose their targets from these, and
 * the checks derive the quorum from them. Used by the thread that runs the schedule.
 */
public final class SiteRoles {
    private final List<JsonObject> promotions = new ArrayList<>();
    private final List<SiteProcess> sites;
    private List<SiteProcess> members;
    private boolean isMigrating;

    SiteRoles(final List<SiteProcess> sites) {
        this.sites = sites;
        members = sites.stream().filter(site -> Rig.isMember(site.name())).toList();
    }

    /** {@return the voting sites, in the order of their ids} */
    public List<SiteProcess> members() {
        return members;
    }

    /** {@return whether a planned move or a replacement is in progress, which any one site can delay} */
    public boolean isHandingOver() {
        return isMigrating;
    }

    /** {@return the reports of the unplanned promotions so far} */
    public List<JsonObject> promotions() {
        return Collections.unmodifiableList(promotions);
    }

    SiteProcess standby() {
        return sites.stream().filter(site -> !members.contains(site)).findFirst().orElseThrow();
    }

    List<SiteProcess> allBut(final SiteProcess excluded) {
        return sites.stream().filter(site -> site != excluded).toList();
    }

    void beginMigration() {
        isMigrating = true;
    }

    void onMigrated(final List<SiteProcess> newMembers) {
        members = newMembers;
        isMigrating = false;
    }

    void promoted(final SiteProcess site, final JsonObject report) {
        members = List.of(site);
        promotions.add(report);
    }
}
