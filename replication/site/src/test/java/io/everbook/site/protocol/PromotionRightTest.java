package io.everbook.site.protocol;

import io.everbook.api.DefineChannel;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.SetSafety;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.PromotionBlocker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.STANDBY;
import static io.everbook.site.protocol.ScriptedSite.checksum;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static org.assertj.core.api.Assertions.assertThat;

/** Which site may be promoted, and how the promotion right moves. */
class PromotionRightTest {
    private ScriptedSite site = ScriptedSite.stopped(STANDBY).listing(0, 1, 2, STANDBY, 4);

    @Test
    void shouldNameWhatPreventsAPromotion() {
        assertThat(obstacle(each -> { })).isEqualTo(PromotionBlocker.NONE);
        assertThat(obstacle(each -> each.files.put("superseded", "by 35"))).isEqualTo(PromotionBlocker.SUPERSEDED);
        assertThat(ScriptedSite.empty(STANDBY).start().protocol.obstacle()).isEqualTo(PromotionBlocker.EMPTY);
        assertThat(obstacle(each -> each.obstacle = PromotionBlocker.QUARANTINED))
            .isEqualTo(PromotionBlocker.QUARANTINED);
        assertThat(obstacle(each -> each.appendHolder(4))).isEqualTo(PromotionBlocker.OF_ANOTHER);
        assertThat(obstacle(each -> each.peer(1).last = new RecordId(10, 1))).isEqualTo(PromotionBlocker.DIFFERS);
        assertThat(obstacle(each -> each.peer(1).last = new RecordId(10, 0))).isEqualTo(PromotionBlocker.NONE);
        assertThat(obstacle(each -> each.appendHandOver(0, 1))).isEqualTo(PromotionBlocker.NOBODY_NAMED);
        assertThat(obstacle(each -> each.store(moved(FIRST, 0, 1, 30)))).isEqualTo(PromotionBlocker.NOBODY_NAMED);
    }

    @ParameterizedTest
    @CsvSource({"31, 32704, false", "31, 32736, true", "32, 32, true"})
    void shouldNeedANumberForTheNextGeneration(final int id, final int generation, final boolean isBlocked) {
        site = ScriptedSite.stopped(id).store(History.withoutAncestors(Generation.planned(generation, 1, 5, 0)));

        assertThat(site.start().protocol.obstacle() == PromotionBlocker.NO_NUMBER).isEqualTo(isBlocked);
    }

    @ParameterizedTest
    @CsvSource({"21, 0, 0, NONE", "22, 0, 0, LACKS_SAFE_RECORDS", "22, 0, 22, NONE", "21, 1, 0, LACKS_SAFE_RECORDS"})
    void shouldNeedTheSafeRecordsOrASiteToCopyThemFrom(
        final long mark, final long checksum, final long held, final PromotionBlocker expected) {
        assertThat(obstacle(each -> each.peer(1).holds(held).safe = new RecordId(mark, checksum))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"STANDBY, POWER_CUT, true, NONE", "STANDBY, COPIED, true, LOST_RECORDS", "STANDBY, COPIED, false, NONE",
        "DISK, '', true, NOT_AWAITED", "DISK, '', false, NONE"})
    void shouldProtectSafeRecordsOnceThereAreAny(
        final SafetyLevel level, final String damage, final boolean hasMark, final PromotionBlocker expected) {
        site.files.put("incomplete", damage);
        site.appendHolder(STANDBY).appendMark(hasMark ? 10 : 0).appendCommand(new SetSafety().level(level));

        assertThat(site.start().step().protocol.obstacle()).isEqualTo(expected);
    }

    @Test
    void shouldPromoteAStandbyWithoutTheRightOnlyIfItIsAloneAndNothingCanHaveBeenPaid() {
        assertThat(site.start().step().protocol.obstacle()).isEqualTo(PromotionBlocker.NOBODY_NAMED);
        assertThat(site.listing(0, 1, 2, STANDBY).protocol.obstacle()).isEqualTo(PromotionBlocker.NONE);
        site.peer(1).safe = new RecordId(10, 0);
        assertThat(site.step().protocol.obstacle()).isEqualTo(PromotionBlocker.NOBODY_NAMED);

        site.silence(1).start().appendCommand(new DefineParticipant().participant(2))
            .appendCommand(new DefineSession().newSession(9).participant(2).trader(false).custody(true))
            .appendCommand(new DefineChannel().channel(1).custodySession(9));
        assertThat(site.step().protocol.obstacle()).isEqualTo(PromotionBlocker.NOBODY_NAMED);
    }

    @Test
    void shouldTreatSiteZeroLikeAnyOtherHolder() {
        site.store(moved(FIRST, 1, 0b110, RECORDS)).appendStart().appendHolder(0).serve(1);

        assertThat(site.protocol.obstacle()).isEqualTo(PromotionBlocker.OF_ANOTHER);
        assertThat(site.refusal(site.ask(StandbyAction.PASS_RIGHT, 1 << 4, false))).startsWith("only site0 can pass");
    }

    @Test
    void shouldGiveTheRightToTheFirstStandbyThatRespondsAndPreferOneThatWasNoMember() {
        site = ScriptedSite.stopped(0).store(moved(FIRST, 0, 0b1, RECORDS)).appendStart().listing(0, 1, STANDBY, 4, 32);
        assertThat(site.hearing(1, STANDBY, 4, 32).start().step().silence(1, STANDBY, 4).run(400).elect(0).step()
            .proposed).isNull();
        site.hearing(1, 4).run(200);

        assertThat(site.shared.decrees()).singleElement().extracting(ControlCommand::kind, ControlCommand::target)
            .containsExactly(DecreeKind.NAME_HEIR, 4);
        assertThat(site.appendDecree(site.proposed).step().proposed).isNull();
    }

    @Test
    void shouldLeaveTheRightToTheLeaderAndTakeItFromARemovedHolder() {
        site = ScriptedSite.stopped(1).store(moved(FIRST, 1, 0b110, RECORDS)).appendStart().appendHolder(0);
        assertThat(site.listing(1, 2, STANDBY).serve(2).proposed).isNull();

        assertThat(site.elect(1).step().proposed.kind()).isEqualTo(DecreeKind.FORCE_HEIR);
        assertThat(site.appendDecree(site.proposed).shared.designatedStandby()).isEqualTo(STANDBY);
    }

    @Test
    void shouldPassTheRightOnAsAMemberOnceItHasCaughtUpInTheNewGeneration() {
        site.appendHolder(STANDBY).store(moved(FIRST, 0, 0b1011, site.sequence())).hasLog = true;
        assertThat(site.serve(0).proposed).isNull();
        site.appendStart().isCaughtUp = false;
        assertThat(site.step().proposed).isNull();
        assertThat(site.shared.designatedStandby()).isEqualTo(Beacon.NONE);

        site.isCaughtUp = true;
        assertThat(site.step().proposed.kind()).isEqualTo(DecreeKind.NAME_HEIR);
        assertThat(site.appendDecree(site.proposed).shared.designatedStandby()).isEqualTo(4);
    }

    @Test
    void shouldRenounceTheRightOnDiskBeforeTheLogPassesItOn() {
        site.appendHolder(STANDBY).serve(1);
        assertThat(site.refusal(site.ask(StandbyAction.PASS_RIGHT, 1 << 4, false))).contains("has not yet assigned");
        assertThat(site.step().proposed).isNull();
        assertThat(site.serve(1).protocol.obstacle()).isEqualTo(PromotionBlocker.PASSED_ON);

        final CompletableFuture<AdminRequest.Response> back = site.ask(StandbyAction.PASS_RIGHT, 1 << STANDBY, false);
        assertThat(site.run(300).proposed.kind()).isEqualTo(DecreeKind.NAME_HEIR);
        assertThat(back).isNotDone();
        assertThat(site.appendDecree(site.proposed).report(back)).isEqualTo("heir=site3\n");
        assertThat(site.protocol.obstacle()).isEqualTo(PromotionBlocker.NONE);
    }

    @Test
    void shouldPassTheRightOnlyToAStandbyThatRespondsAndTakeItOnlyByForce() {
        site.appendHolder(4).serve(1);
        for (final int id : List.of(1, 5)) {
            assertThat(site.refusal(site.ask(StandbyAction.PASS_RIGHT, 1 << id, true)))
                .isEqualTo("site" + id + " is not a standby or does not respond");
        }
        assertThat(site.refusal(site.ask(StandbyAction.PASS_RIGHT, 1 << STANDBY, false))).startsWith("only site4");

        final CompletableFuture<AdminRequest.Response> forced = site.ask(StandbyAction.PASS_RIGHT, 1 << STANDBY, true);
        site.step().appendDecree(site.proposed).report(forced);
    }

    @Test
    void shouldRenounceTheRightOnceWhenASiteIsAboutToRemoveIt() {
        site.serve(1).peer(1).right = new Beacon.Right(1 << STANDBY, false);
        assertThat(site.step().took("write renounced")).as("it is not the holder").isFalse();
        site.peer(1).right = new Beacon.Right(1 << 4, false);
        assertThat(site.appendHolder(STANDBY).step().beacon().right().hasRenounced()).isFalse();

        site.peer(2).right = new Beacon.Right(1 << STANDBY, false);
        assertThat(site.run(300).beacon().right().hasRenounced()).isTrue();
        assertThat(site.calls).containsOnlyOnce("write renounced");
    }

    @Test
    void shouldHaveNoRightBeforeTheLogicVersionThatIntroducesIt() {
        site = new ScriptedSite(0, 1).append(5).with(each -> each.hasLog = true).serve(0);
        assertThat(site.proposed).isNull();
        assertThat(site.refusal(site.ask(StandbyAction.MOVE, 1, false))).contains("requires logic version 4");

        assertThat(site.appendReport().step().proposed.target()).isEqualTo(STANDBY);
    }

    private static PromotionBlocker obstacle(final Consumer<ScriptedSite> change) {
        return ScriptedSite.stopped(STANDBY).appendHolder(STANDBY).with(change).start().step().protocol.obstacle();
    }
}
