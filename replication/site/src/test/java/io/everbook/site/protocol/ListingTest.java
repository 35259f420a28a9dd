package io.everbook.site.protocol;

import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;
import io.everbook.site.protocol.SiteProtocol.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static org.assertj.core.api.Assertions.assertThat;

/** How the list of sites changes, who has to approve that, and which sites get beacons. */
class ListingTest {
    private static final SiteIds WITHOUT_STANDBY = list(1, 0b0111);
    private static final String CHANGED = "another request has changed the list";
    private static final String SECOND_PERSON = "dual control: a second person";

    private ScriptedSite site = ScriptedSite.stopped(0).appendHolder(STANDBY);

    @Test
    void shouldAddASiteAtOnce() {
        site.serve(0).offered.add(WITHOUT_STANDBY);
        site.report(change(list(1, 0b11111), "alice", false));

        assertThat(site.list.ids()).contains(4);
        assertThat(site.proposed).isNull();
    }

    @Test
    void shouldRefuseAListThatIsMissingOutdatedOrLacksAMember() {
        site.serve(0).offered.add(WITHOUT_STANDBY);
        assertThat(site.refusal(site.ask(StandbyAction.CHANGE_LIST, 9, false))).contains("did not arrive");
        assertThat(site.refusal(change(list(0, 0b10111), "", false))).startsWith(CHANGED);
        assertThat(site.refusal(change(list(1, 0b1011), "", false))).startsWith(CHANGED);

        site.peer(1).called = 0b111;
        site.step();
        assertThat(site.refusal(change(WITHOUT_STANDBY, "", false))).startsWith(CHANGED);
    }

    @ParameterizedTest
    @EnumSource(value = StandbyAction.class, names = {"MOVE", "PASS_RIGHT", "CHANGE_LIST"})
    void shouldNeedALeaderAndTwoPersonsWithinAnHour(final StandbyAction action) {
        final int sites = action == StandbyAction.PASS_RIGHT ? 0b10000 : 0b0111;
        site.serve(0).offered.add(WITHOUT_STANDBY);
        assertThat(site.refusal(ask(action, sites, ""))).contains("the keys of two persons");
        assertThat(site.refusal(ask(action, sites, "alice"))).startsWith(SECOND_PERSON);
        assertThat(site.jump(3_599_900).refusal(ask(action, sites, "bob"))).startsWith(SECOND_PERSON);
        assertThat(site.jump(3_599_800).refusal(ask(action, sites, "alice"))).doesNotStartWith(SECOND_PERSON);
        assertThat(site.refusal(ask(action, sites, "bob"))).as("an approval counts once").startsWith(SECOND_PERSON);

        assertThat(site.elect(Beacon.NONE).refusal(ask(action, sites, "alice"))).contains("knows of no leader");
    }

    @Test
    void shouldNeedBothPersonsToAskForTheSame() {
        site.serve(0).refusal(ask(StandbyAction.MOVE, 0b1000, "alice"));

        assertThat(site.refusal(ask(StandbyAction.PASS_RIGHT, 0b1000, "bob"))).startsWith(SECOND_PERSON);
        assertThat(site.refusal(ask(StandbyAction.PASS_RIGHT, 0b10000, "alice"))).startsWith(SECOND_PERSON);
    }

    @ParameterizedTest
    @CsvSource({"PASS_RIGHT, 16", "CHANGE_LIST, 7"})
    void shouldNotLetTheSecondPersonAddForce(final StandbyAction action, final int sites) {
        final AdminRequest forced = new AdminRequest(action, sites, true, false, new Attribution("", ""));
        site.serve(0).offered.add(WITHOUT_STANDBY);
        site.refusal(ask(action, sites, "alice"));

        assertThat(site.refusal(site.ask(forced.by("bob"), true))).startsWith(SECOND_PERSON);
        assertThat(site.refusal(site.ask(forced.by("alice"), true))).doesNotStartWith(SECOND_PERSON);
    }

    @Test
    void shouldNotCountTheRequestOfAKeyThatHasBeenRevokedSince() {
        site.serve(0).refusal(change(WITHOUT_STANDBY, "alice", false));
        site.revoked.add("alice");

        assertThat(site.refusal(change(WITHOUT_STANDBY, "bob", false))).startsWith(SECOND_PERSON);
        assertThat(site.refusal(change(WITHOUT_STANDBY, "carol", false))).doesNotStartWith(SECOND_PERSON);
    }

    @ParameterizedTest
    @CsvSource({"3599900, 11, false", "3600000, 11, true", "0, 9, false"})
    void shouldLetTheApprovalOfAMigrationCoverTheRemovalOfTheOldMembersForAnHour(
        final long laterMs, final int sites, final boolean needsApproval) {
        moveAwayFromSites1And2();

        assertThat(site.jump(laterMs).refusal(change(list(1, sites), "alice", false)).startsWith(SECOND_PERSON))
            .isEqualTo(needsApproval);
    }

    @ParameterizedTest
    @CsvSource({"2, true, true", "2, false, false", "1, true, false"})
    void shouldNotLetTheApprovalOfAMigrationCoverForceAgainstTheHolder(
        final int holder, final boolean isForced, final boolean needsApproval) {
        moveAwayFromSites1And2();
        site.appendHolder(holder).appendMark(10);

        assertThat(site.refusal(change(list(1, 0b1011), "alice", isForced)).startsWith(SECOND_PERSON))
            .isEqualTo(needsApproval);
    }

    @ParameterizedTest
    @CsvSource({"alice, false", "'', true"})
    void shouldNotLetOnePersonForceOutASiteThatBecomesTheHolderMeanwhile(final String person, final boolean isRemoved) {
        moveAwayFromSites1And2();
        site.appendHolder(1).appendMark(10);
        final CompletableFuture<AdminRequest.Response> response = change(list(1, 0b1011), person, true);
        site.step().appendHolder(2).appendDecree(site.proposed).msUntil(response::isDone);

        assertThat(response.join().text().startsWith("site2 holds the promotion right")).isNotEqualTo(isRemoved);
        assertThat(site.list.ids().contains(2)).isNotEqualTo(isRemoved);
    }

    @Test
    void shouldRemoveTheHolderIfTwoPersonsForceIt() {
        moveAwayFromSites1And2();
        site.appendHolder(2).appendMark(10).refusal(change(list(1, 0b1011), "alice", true));
        final CompletableFuture<AdminRequest.Response> response = change(list(1, 0b1011), "bob", true);
        site.step().appendDecree(site.proposed).report(response);

        assertThat(site.list.ids()).containsExactly(0, 1, STANDBY);
    }

    @Test
    void shouldRemoveASiteOnlyAfterTheLogHasRecordedIt() {
        site.serve(0);
        assertThat(site.refusal(change(WITHOUT_STANDBY, "", false))).contains("has not recorded the removal of site3");

        site.report(remove(false));
        assertThat(site.list).isEqualTo(WITHOUT_STANDBY);
    }

    @Test
    void shouldNotRemoveASiteIfAnotherListCameMeanwhile() {
        site.serve(0);
        final CompletableFuture<AdminRequest.Response> response = remove(false);
        site.list = list(1, 0b11111);

        assertThat(site.refusal(response)).startsWith(CHANGED);
    }

    @Test
    void shouldRemoveTheHolderOfSafeRecordsOnlyAfterItHasRenouncedOrByForce() {
        site.appendMark(10).serve(0);
        assertThat(site.refusal(remove(false))).startsWith("site3 holds the promotion right");

        site.peer(STANDBY).holds(RECORDS).right = new Beacon.Right(0, true);
        assertThat(site.refusal(remove(false))).as("it has renounced an earlier right").startsWith("site3 holds");
        site.peer(STANDBY).last = new RecordId(RECORDS + 1, 7);
        assertThat(site.refusal(remove(false))).as("its records are others").startsWith("site3 holds");
        site.peer(STANDBY).holds(RECORDS);

        final CompletableFuture<AdminRequest.Response> response = remove(false);
        assertThat(site.run(2_000).beacon().right().dismissed()).isEqualTo(1 << STANDBY);
        site.peer(STANDBY).holds(RECORDS + 1);
        site.report(response);

        site = ScriptedSite.stopped(0).appendHolder(STANDBY).appendMark(10).serve(0);
        assertThat(site.msUntil(remove(true)::isDone)).isEqualTo(200);
        assertThat(site.list).isEqualTo(WITHOUT_STANDBY);
    }

    @Test
    void shouldLetTheHolderRemoveItselfOrAnotherStandby() {
        site = ScriptedSite.stopped(STANDBY).appendHolder(STANDBY).appendMark(10).serve(0);
        site.report(remove(false));
        assertThat(site.files).containsKey("renounced");

        site = ScriptedSite.stopped(0).appendHolder(4).appendMark(10).serve(1);
        site.report(remove(false));
    }

    @Test
    void shouldAdoptABetterListThatASiteOfItsGenerationAnnounces() {
        assertThat(adopts(list(2, 0b11111), peer -> { })).isTrue();
        assertThat(adopts(list(1, 0b11111), peer -> { })).as("a higher hash").isTrue();
        assertThat(adopts(list(1, 0b00111), peer -> { })).as("a lower hash").isFalse();
        assertThat(adopts(list(0, 0b11111), peer -> { })).as("a lower number").isFalse();
        assertThat(adopts(list(2, 0b11101), peer -> { })).as("it lacks a member").isFalse();
        assertThat(adopts(list(2, 0b11101), peer -> peer.in(moved(FIRST, 2, 0b101, 30)))).isTrue();
        assertThat(adopts(list(2, 0b11111), peer -> peer.list = new SiteIds.Version(3, 0b11111))).isFalse();
        assertThat(adopts(list(2, 0b11111), peer -> peer.in(History.FIRST.withExchangeId(7)))).isFalse();
    }

    @Test
    void shouldAdoptAListWithoutItselfOnlyIfItHasRecords() {
        final SiteIds without = new SiteIds(new SiteIds.Version(1, 7), List.of(0, 1, 2), false);
        site = ScriptedSite.empty(STANDBY).start();
        site.offered.add(without);
        site.peer(1).list = without.version();
        assertThat(site.step().state()).isEqualTo(State.STANDBY);

        assertThat(site.append(RECORDS).step().state()).isEqualTo(State.REMOVED);
        assertThat(site.protocol.contacts(1, true, site.nowNs)).isFalse();
        assertThat(site.start().state()).isEqualTo(State.REMOVED);

        assertThat(site.listing(0, 1, 2, STANDBY).step().state()).isEqualTo(State.STANDBY);
        assertThat(site.files).doesNotContainKey("superseded");
    }

    @Test
    void shouldKeepAMemberThatARemovalRacedWithAndLetTheLeaderListItAgain() {
        site.listing(1, 2, STANDBY).serve(1);
        assertThat(site.state()).isEqualTo(State.VOTING);
        assertThat(site.took("relist [0, 1, 2]")).isFalse();
        assertThat(site.elect(0).step().took("relist [0, 1, 2]")).isTrue();
        assertThat(site.listing(0, 1, 2).step().took("relist [0, 1, 2]")).isFalse();

        site.list = new SiteIds(site.list.version(), site.list.ids(), false);
        assertThat(site.step().state()).as("another site has taken its id").isEqualTo(State.REMOVED);
    }

    @Test
    void shouldContactAnUnlistedSiteIfItIsAMemberHasSpokenOrIsDueForAProbe() {
        site.store(moved(FIRST, 0, 0b10001, RECORDS)).start();
        assertThat(site.protocol.contacts(0, true, site.nowNs)).isFalse();
        assertThat(site.msUntil(() -> !contacts(5))).isEqualTo(1_000);
        assertThat(site.protocol.contacts(5, true, site.nowNs)).isTrue();
        assertThat(contacts(4)).isTrue();

        site.hearing(5).step().silence(5);
        assertThat(contacts(6)).isFalse();
        assertThat(site.msUntil(() -> !contacts(5))).isEqualTo(5_000);
        assertThat(site.msUntil(() -> contacts(5))).isEqualTo(3_900);
    }

    @ParameterizedTest
    @CsvSource({"1, 5, true", "1, 0, true", "1, 6, false", "2, 5, false"})
    void shouldMatchAVersionWithoutAHashByItsNumber(final int number, final int hash, final boolean matches) {
        assertThat(new SiteIds.Version(1, 5).matches(new SiteIds.Version(number, hash))).isEqualTo(matches);
        assertThat(new SiteIds.Version(number, hash).matches(new SiteIds.Version(1, 5))).isEqualTo(matches);
    }

    @Test
    void shouldHaveABitOnlyForTheIdsThatCanBeginAGeneration() {
        assertThat(SiteIds.of(SiteIds.bits(List.of(-1, 1, 30, 32)))).containsExactly(1, 30);
    }

    @Test
    void shouldNotCallAListBetterThanItself() {
        assertThat(WITHOUT_STANDBY.isBetterThan(WITHOUT_STANDBY, List.of(0))).isFalse();
    }

    private void moveAwayFromSites1And2() {
        site.serve(0).synced = 30;
        site.responding.values().forEach(peer -> peer.synced = 30);
        final CompletableFuture<AdminRequest.Response> move = site.ask(StandbyAction.MOVE, 0b1001, false);
        site.step().appendDecree(site.proposed).step().silence(1, 2, STANDBY).appendStart().report(move);
    }

    private boolean contacts(final int id) {
        return site.protocol.contacts(id, false, site.nowNs);
    }

    /** Asks to remove the standby, and lets the log record that. */
    private CompletableFuture<AdminRequest.Response> remove(final boolean isForced) {
        final CompletableFuture<AdminRequest.Response> response = change(WITHOUT_STANDBY, "", isForced);
        site.step().appendDecree(site.proposed);
        return response;
    }

    /** A request that names a person needs dual control. */
    private CompletableFuture<AdminRequest.Response> change(
        final SiteIds next, final String person, final boolean isForced) {
        site.offered.add(next);
        return site.ask(new AdminRequest(StandbyAction.CHANGE_LIST, next.version().hash(), isForced, false,
            new Attribution(person, "")), !person.isEmpty());
    }

    private CompletableFuture<AdminRequest.Response> ask(
        final StandbyAction action, final int sites, final String person) {
        return site.ask(new AdminRequest(action, sites, false, false, new Attribution(person, "")), true);
    }

    private static boolean adopts(final SiteIds offered, final Consumer<ScriptedPeer> change) {
        final ScriptedSite site = ScriptedSite.stopped(0);
        site.list = list(1, 0b1111);
        site.offered.add(offered);
        site.peer(2).list = offered.version();
        change.accept(site.peer(2));
        return site.start().step().list == offered;
    }

    private static SiteIds list(final int number, final int sites) {
        return new SiteIds(new SiteIds.Version(number, sites), SiteIds.of(sites), true);
    }
}
