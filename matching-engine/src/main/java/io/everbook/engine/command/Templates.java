package io.everbook.engine.command;

import io.everbook.engine.session.Role;
import io.everbook.protocol.AdjustBalanceDecoder;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.AssignCalendarDecoder;
import io.everbook.protocol.AwaitSafeDecoder;
import io.everbook.protocol.BustTradeDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.CancelWithdrawalDecoder;
import io.everbook.protocol.ChangeAccountDecoder;
import io.everbook.protocol.ChangeInstrumentDecoder;
import io.everbook.protocol.ChangeInstrumentRulesDecoder;
import io.everbook.protocol.ChangeInstrumentStateDecoder;
import io.everbook.protocol.ChangeInstrumentTermsDecoder;
import io.everbook.protocol.ChangeLogicVersionDecoder;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.ChangeSessionDecoder;
import io.everbook.protocol.ClaimWithdrawalDecoder;
import io.everbook.protocol.CloseAccountDecoder;
import io.everbook.protocol.CommitWithdrawalDecoder;
import io.everbook.protocol.ConnectionClosedDecoder;
import io.everbook.protocol.ConnectionOpenedDecoder;
import io.everbook.protocol.DefineAccountDecoder;
import io.everbook.protocol.DefineAssetDecoder;
import io.everbook.protocol.DefineCalendarDecoder;
import io.everbook.protocol.DefineChannelDecoder;
import io.everbook.protocol.DefineInstrumentDecoder;
import io.everbook.protocol.DefineKeyDecoder;
import io.everbook.protocol.DefineParticipantDecoder;
import io.everbook.protocol.DefineSessionDecoder;
import io.everbook.protocol.DepositDecoder;
import io.everbook.protocol.DiskReportDecoder;
import io.everbook.protocol.ExplainDecoder;
import io.everbook.protocol.ExtensionAdminCommandDecoder;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.GatewayRemarkDecoder;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.LogOutParticipantDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.LostCommandDecoder;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.MoveLeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.QueryChannelDecoder;
import io.everbook.protocol.RaiseLimitsDecoder;
import io.everbook.protocol.RecoverKeyDecoder;
import io.everbook.protocol.RemarkDecoder;
import io.everbook.protocol.RemoveInstrumentDecoder;
import io.everbook.protocol.ReopenDecoder;
import io.everbook.protocol.RequestWithdrawalDecoder;
import io.everbook.protocol.RequireApprovalDecoder;
import io.everbook.protocol.ResumeChannelDecoder;
import io.everbook.protocol.ReverseDepositDecoder;
import io.everbook.protocol.RevokeKeyDecoder;
import io.everbook.protocol.ScheduleInstrumentStateDecoder;
import io.everbook.protocol.SetBustWindowDecoder;
import io.everbook.protocol.SetClientIdWindowDecoder;
import io.everbook.protocol.SetDeadMansSwitchDecoder;
import io.everbook.protocol.SetFeesDecoder;
import io.everbook.protocol.SetHolidaysDecoder;
import io.everbook.protocol.SetMarketMakerProtectionDecoder;
import io.everbook.protocol.SetNameDecoder;
import io.everbook.protocol.SetOrderLimitsDecoder;
import io.everbook.protocol.SetQuotaDecoder;
import io.everbook.protocol.SetSafetyDecoder;
import io.everbook.protocol.SetWithdrawalLimitDecoder;
import io.everbook.protocol.SettleWithdrawalDecoder;
import io.everbook.protocol.SiteDecreeDecoder;
import io.everbook.protocol.SiteReportDecoder;
import io.everbook.protocol.SteerReopeningDecoder;
import io.everbook.protocol.TermStartedDecoder;
import io.everbook.protocol.TestRequestDecoder;
import io.everbook.protocol.TimeAdvancedDecoder;
import io.everbook.protocol.TransferDecoder;

/**
 * The schema's metadata for each command template: its block length and the roles that may send it.
 */
public final class Templates {
    private static final int COUNT = 100;
    private static final int[] BLOCK_LENGTHS = new int[COUNT];
    private static final int[] BLOCK_LENGTHS_1 = new int[COUNT];
    private static final int[] ROLES = new int[COUNT];
    private static final boolean[] FROM_LOG = new boolean[COUNT];
    private static final boolean[] FROM_SITE = new boolean[COUNT];
    private static final boolean[] UNCOUNTED = new boolean[COUNT];
    /** Indexed by the lowest two bits of the template id. */
    private static final long[] PLAIN_HEADERS = new long[4];

    static {
        add(LogonDecoder.TEMPLATE_ID, LogonDecoder.BLOCK_LENGTH, new LogonDecoder().sbeSemanticType());
        add(TestRequestDecoder.TEMPLATE_ID, TestRequestDecoder.BLOCK_LENGTH,
            new TestRequestDecoder().sbeSemanticType());
        add(NewOrderDecoder.TEMPLATE_ID, NewOrderDecoder.BLOCK_LENGTH, new NewOrderDecoder().sbeSemanticType());
        add(CancelOrderDecoder.TEMPLATE_ID, CancelOrderDecoder.BLOCK_LENGTH,
            new CancelOrderDecoder().sbeSemanticType());
        add(AmendOrderDecoder.TEMPLATE_ID, AmendOrderDecoder.BLOCK_LENGTH, new AmendOrderDecoder().sbeSemanticType());
        add(MassCancelDecoder.TEMPLATE_ID, MassCancelDecoder.BLOCK_LENGTH, new MassCancelDecoder().sbeSemanticType());
        add(DefineParticipantDecoder.TEMPLATE_ID, DefineParticipantDecoder.BLOCK_LENGTH,
            new DefineParticipantDecoder().sbeSemanticType());
        add(DefineSessionDecoder.TEMPLATE_ID, DefineSessionDecoder.BLOCK_LENGTH,
            new DefineSessionDecoder().sbeSemanticType());
        add(DefineInstrumentDecoder.TEMPLATE_ID, DefineInstrumentDecoder.BLOCK_LENGTH,
            new DefineInstrumentDecoder().sbeSemanticType());
        add(ChangeInstrumentStateDecoder.TEMPLATE_ID, ChangeInstrumentStateDecoder.BLOCK_LENGTH,
            new ChangeInstrumentStateDecoder().sbeSemanticType());
        add(ChangeLogicVersionDecoder.TEMPLATE_ID, ChangeLogicVersionDecoder.BLOCK_LENGTH,
            new ChangeLogicVersionDecoder().sbeSemanticType());
        add(ChangePolicyDecoder.TEMPLATE_ID, ChangePolicyDecoder.BLOCK_LENGTH,
            new ChangePolicyDecoder().sbeSemanticType());
        add(ConnectionOpenedDecoder.TEMPLATE_ID, ConnectionOpenedDecoder.BLOCK_LENGTH,
            new ConnectionOpenedDecoder().sbeSemanticType());
        add(ConnectionClosedDecoder.TEMPLATE_ID, ConnectionClosedDecoder.BLOCK_LENGTH,
            new ConnectionClosedDecoder().sbeSemanticType());
        add(TermStartedDecoder.TEMPLATE_ID, TermStartedDecoder.BLOCK_LENGTH,
            new TermStartedDecoder().sbeSemanticType());
        add(LeaderMoveDecoder.TEMPLATE_ID, LeaderMoveDecoder.BLOCK_LENGTH, new LeaderMoveDecoder().sbeSemanticType());
        add(SiteReportDecoder.TEMPLATE_ID, SiteReportDecoder.BLOCK_LENGTH, new SiteReportDecoder().sbeSemanticType());
        add(DiskReportDecoder.TEMPLATE_ID, DiskReportDecoder.BLOCK_LENGTH, new DiskReportDecoder().sbeSemanticType());
        add(RecoverKeyDecoder.TEMPLATE_ID, RecoverKeyDecoder.BLOCK_LENGTH, new RecoverKeyDecoder().sbeSemanticType());
        add(AmendSpecialOrderDecoder.TEMPLATE_ID, AmendSpecialOrderDecoder.BLOCK_LENGTH,
            new AmendSpecialOrderDecoder().sbeSemanticType());
        add(ChangeInstrumentDecoder.TEMPLATE_ID, ChangeInstrumentDecoder.BLOCK_LENGTH,
            new ChangeInstrumentDecoder().sbeSemanticType());
        add(ChangeInstrumentRulesDecoder.TEMPLATE_ID, ChangeInstrumentRulesDecoder.BLOCK_LENGTH,
            new ChangeInstrumentRulesDecoder().sbeSemanticType());
        add(NewOrderListDecoder.TEMPLATE_ID, NewOrderListDecoder.BLOCK_LENGTH,
            new NewOrderListDecoder().sbeSemanticType());
        add(NewSpecialOrderDecoder.TEMPLATE_ID, NewSpecialOrderDecoder.BLOCK_LENGTH,
            new NewSpecialOrderDecoder().sbeSemanticType());
        add(RemoveInstrumentDecoder.TEMPLATE_ID, RemoveInstrumentDecoder.BLOCK_LENGTH,
            new RemoveInstrumentDecoder().sbeSemanticType());
        add(ScheduleInstrumentStateDecoder.TEMPLATE_ID, ScheduleInstrumentStateDecoder.BLOCK_LENGTH,
            new ScheduleInstrumentStateDecoder().sbeSemanticType());
        add(TimeAdvancedDecoder.TEMPLATE_ID, TimeAdvancedDecoder.BLOCK_LENGTH,
            new TimeAdvancedDecoder().sbeSemanticType());
        add(AdjustBalanceDecoder.TEMPLATE_ID, AdjustBalanceDecoder.BLOCK_LENGTH,
            new AdjustBalanceDecoder().sbeSemanticType());
        add(BustTradeDecoder.TEMPLATE_ID, BustTradeDecoder.BLOCK_LENGTH, new BustTradeDecoder().sbeSemanticType());
        add(ChangeAccountDecoder.TEMPLATE_ID, ChangeAccountDecoder.BLOCK_LENGTH,
            new ChangeAccountDecoder().sbeSemanticType());
        add(ChangeSessionDecoder.TEMPLATE_ID, ChangeSessionDecoder.BLOCK_LENGTH,
            new ChangeSessionDecoder().sbeSemanticType());
        add(DefineAccountDecoder.TEMPLATE_ID, DefineAccountDecoder.BLOCK_LENGTH,
            new DefineAccountDecoder().sbeSemanticType());
        add(MassQuoteDecoder.TEMPLATE_ID, MassQuoteDecoder.BLOCK_LENGTH, new MassQuoteDecoder().sbeSemanticType());
        add(SetDeadMansSwitchDecoder.TEMPLATE_ID, SetDeadMansSwitchDecoder.BLOCK_LENGTH,
            new SetDeadMansSwitchDecoder().sbeSemanticType());
        add(SetFeesDecoder.TEMPLATE_ID, SetFeesDecoder.BLOCK_LENGTH, new SetFeesDecoder().sbeSemanticType());
        add(SetMarketMakerProtectionDecoder.TEMPLATE_ID, SetMarketMakerProtectionDecoder.BLOCK_LENGTH,
            new SetMarketMakerProtectionDecoder().sbeSemanticType());
        add(DefineKeyDecoder.TEMPLATE_ID, DefineKeyDecoder.BLOCK_LENGTH, new DefineKeyDecoder().sbeSemanticType());
        add(RevokeKeyDecoder.TEMPLATE_ID, RevokeKeyDecoder.BLOCK_LENGTH, new RevokeKeyDecoder().sbeSemanticType());
        add(LogOutParticipantDecoder.TEMPLATE_ID, LogOutParticipantDecoder.BLOCK_LENGTH,
            new LogOutParticipantDecoder().sbeSemanticType());
        add(SetQuotaDecoder.TEMPLATE_ID, SetQuotaDecoder.BLOCK_LENGTH, new SetQuotaDecoder().sbeSemanticType());
        add(RequireApprovalDecoder.TEMPLATE_ID, RequireApprovalDecoder.BLOCK_LENGTH,
            new RequireApprovalDecoder().sbeSemanticType());
        add(ExplainDecoder.TEMPLATE_ID, ExplainDecoder.BLOCK_LENGTH, new ExplainDecoder().sbeSemanticType());
        add(MoveLeaderDecoder.TEMPLATE_ID, MoveLeaderDecoder.BLOCK_LENGTH, new MoveLeaderDecoder().sbeSemanticType());
        add(CancelReplaceDecoder.TEMPLATE_ID, CancelReplaceDecoder.BLOCK_LENGTH,
            new CancelReplaceDecoder().sbeSemanticType());
        add(SetClientIdWindowDecoder.TEMPLATE_ID, SetClientIdWindowDecoder.BLOCK_LENGTH,
            new SetClientIdWindowDecoder().sbeSemanticType());
        add(ChangeInstrumentTermsDecoder.TEMPLATE_ID, ChangeInstrumentTermsDecoder.BLOCK_LENGTH,
            new ChangeInstrumentTermsDecoder().sbeSemanticType());
        add(GenerationStartedDecoder.TEMPLATE_ID, GenerationStartedDecoder.BLOCK_LENGTH,
            new GenerationStartedDecoder().sbeSemanticType());
        add(SiteDecreeDecoder.TEMPLATE_ID, SiteDecreeDecoder.BLOCK_LENGTH,
            new SiteDecreeDecoder().sbeSemanticType());
        add(ReopenDecoder.TEMPLATE_ID, ReopenDecoder.BLOCK_LENGTH,
            new ReopenDecoder().sbeSemanticType());
        add(SteerReopeningDecoder.TEMPLATE_ID, SteerReopeningDecoder.BLOCK_LENGTH,
            new SteerReopeningDecoder().sbeSemanticType());
        add(LostCommandDecoder.TEMPLATE_ID, LostCommandDecoder.BLOCK_LENGTH,
            new LostCommandDecoder().sbeSemanticType());
        add(RemarkDecoder.TEMPLATE_ID, RemarkDecoder.BLOCK_LENGTH, new RemarkDecoder().sbeSemanticType());
        add(RaiseLimitsDecoder.TEMPLATE_ID, RaiseLimitsDecoder.BLOCK_LENGTH,
            new RaiseLimitsDecoder().sbeSemanticType());
        add(DefineAssetDecoder.TEMPLATE_ID, DefineAssetDecoder.BLOCK_LENGTH,
            new DefineAssetDecoder().sbeSemanticType());
        add(SetOrderLimitsDecoder.TEMPLATE_ID, SetOrderLimitsDecoder.BLOCK_LENGTH,
            new SetOrderLimitsDecoder().sbeSemanticType());
        add(SetBustWindowDecoder.TEMPLATE_ID, SetBustWindowDecoder.BLOCK_LENGTH,
            new SetBustWindowDecoder().sbeSemanticType());
        add(CloseAccountDecoder.TEMPLATE_ID, CloseAccountDecoder.BLOCK_LENGTH,
            new CloseAccountDecoder().sbeSemanticType());
        add(GatewayRemarkDecoder.TEMPLATE_ID, GatewayRemarkDecoder.BLOCK_LENGTH,
            new GatewayRemarkDecoder().sbeSemanticType());
        add(SetNameDecoder.TEMPLATE_ID, SetNameDecoder.BLOCK_LENGTH,
            new SetNameDecoder().sbeSemanticType());
        add(DefineCalendarDecoder.TEMPLATE_ID, DefineCalendarDecoder.BLOCK_LENGTH,
            new DefineCalendarDecoder().sbeSemanticType());
        add(SetHolidaysDecoder.TEMPLATE_ID, SetHolidaysDecoder.BLOCK_LENGTH,
            new SetHolidaysDecoder().sbeSemanticType());
        add(AssignCalendarDecoder.TEMPLATE_ID, AssignCalendarDecoder.BLOCK_LENGTH,
            new AssignCalendarDecoder().sbeSemanticType());
        add(SetSafetyDecoder.TEMPLATE_ID, SetSafetyDecoder.BLOCK_LENGTH,
            new SetSafetyDecoder().sbeSemanticType());
        add(MarkSafeDecoder.TEMPLATE_ID, MarkSafeDecoder.BLOCK_LENGTH,
            new MarkSafeDecoder().sbeSemanticType());
        add(AwaitSafeDecoder.TEMPLATE_ID, AwaitSafeDecoder.BLOCK_LENGTH,
            new AwaitSafeDecoder().sbeSemanticType());
        add(DefineChannelDecoder.TEMPLATE_ID, DefineChannelDecoder.BLOCK_LENGTH,
            new DefineChannelDecoder().sbeSemanticType());
        add(QueryChannelDecoder.TEMPLATE_ID, QueryChannelDecoder.BLOCK_LENGTH,
            new QueryChannelDecoder().sbeSemanticType());
        add(ResumeChannelDecoder.TEMPLATE_ID, ResumeChannelDecoder.BLOCK_LENGTH,
            new ResumeChannelDecoder().sbeSemanticType());
        add(DepositDecoder.TEMPLATE_ID, DepositDecoder.BLOCK_LENGTH,
            new DepositDecoder().sbeSemanticType());
        add(ReverseDepositDecoder.TEMPLATE_ID, ReverseDepositDecoder.BLOCK_LENGTH,
            new ReverseDepositDecoder().sbeSemanticType());
        add(RequestWithdrawalDecoder.TEMPLATE_ID, RequestWithdrawalDecoder.BLOCK_LENGTH,
            new RequestWithdrawalDecoder().sbeSemanticType());
        add(CancelWithdrawalDecoder.TEMPLATE_ID, CancelWithdrawalDecoder.BLOCK_LENGTH,
            new CancelWithdrawalDecoder().sbeSemanticType());
        add(CommitWithdrawalDecoder.TEMPLATE_ID, CommitWithdrawalDecoder.BLOCK_LENGTH,
            new CommitWithdrawalDecoder().sbeSemanticType());
        add(ClaimWithdrawalDecoder.TEMPLATE_ID, ClaimWithdrawalDecoder.BLOCK_LENGTH,
            new ClaimWithdrawalDecoder().sbeSemanticType());
        add(SettleWithdrawalDecoder.TEMPLATE_ID, SettleWithdrawalDecoder.BLOCK_LENGTH,
            new SettleWithdrawalDecoder().sbeSemanticType());
        add(SetWithdrawalLimitDecoder.TEMPLATE_ID, SetWithdrawalLimitDecoder.BLOCK_LENGTH,
            new SetWithdrawalLimitDecoder().sbeSemanticType());
        add(ExtensionCommandDecoder.TEMPLATE_ID, ExtensionCommandDecoder.BLOCK_LENGTH,
            new ExtensionCommandDecoder().sbeSemanticType());
        add(ExtensionAdminCommandDecoder.TEMPLATE_ID, ExtensionAdminCommandDecoder.BLOCK_LENGTH,
            new ExtensionAdminCommandDecoder().sbeSemanticType());
        add(TransferDecoder.TEMPLATE_ID, TransferDecoder.BLOCK_LENGTH,
            new TransferDecoder().sbeSemanticType());
        for (int id = NewOrderDecoder.TEMPLATE_ID; id <= AmendOrderDecoder.TEMPLATE_ID; id++) {
            PLAIN_HEADERS[id & 3] = (long) NewOrderDecoder.SCHEMA_VERSION << 48 | (long) NewOrderDecoder.SCHEMA_ID << 32
                | id << 16 | BLOCK_LENGTHS[id];
        }
    }

    private Templates() {
    }

    /**
     * Returns the message header of a plain order, cancel or amend as one long. For any other template, the result
     * never matches its header.
     */
    static long plainHeader(final int templateId) {
        return PLAIN_HEADERS[templateId & 3];
    }

    /** Whether the schema has a command of that template. */
    public static boolean isKnown(final int templateId) {
        return templateId < COUNT && BLOCK_LENGTHS[templateId] > 0;
    }

    /**
     * Returns the block length at a schema version, without the fields of later versions, or 0 for an unknown template.
     */
    public static int blockLength(final int templateId, final int version) {
        return templateId >= COUNT ? 0 : (version == 1 ? BLOCK_LENGTHS_1 : BLOCK_LENGTHS)[templateId];
    }

    /** {@return the bit set of the roles that may send the command, or 0 if no session may} */
    public static int roles(final int templateId) {
        return ROLES[templateId];
    }

    /** Whether it is an administrative command, which sessions other than traders send. */
    public static boolean administers(final int templateId) {
        return isKnown(templateId) && ROLES[templateId] != 0 && (ROLES[templateId] & Role.TRADER) == 0;
    }

    /** Whether a memo may follow the block, which applies to a trader's numbered commands and to GatewayRemark. */
    public static boolean takesMemo(final int templateId) {
        return isKnown(templateId) && (ROLES[templateId] & Role.TRADER) != 0 && isCounted(templateId)
            || templateId == GatewayRemarkDecoder.TEMPLATE_ID;
    }

    /** Whether only the log may generate the command. */
    public static boolean isFromLog(final int templateId) {
        return isKnown(templateId) && FROM_LOG[templateId];
    }

    /** Whether only a site's own connection may send the command. */
    public static boolean isFromSite(final int templateId) {
        return isKnown(templateId) && FROM_SITE[templateId];
    }

    /** Unknown commands use a command number too, so that a newer client can continue after the reject. */
    public static boolean isCounted(final int templateId) {
        return templateId >= COUNT || !UNCOUNTED[templateId];
    }

    private static void add(final int templateId, final int blockLength, final String semanticType) {
        BLOCK_LENGTHS[templateId] = blockLength;
        BLOCK_LENGTHS_1[templateId] =
            templateId == MassCancelDecoder.TEMPLATE_ID ? MassCancelDecoder.accountEncodingOffset() : blockLength;
        FROM_LOG[templateId] = "LOG".equals(semanticType);
        FROM_SITE[templateId] = "SITE".equals(semanticType);
        UNCOUNTED[templateId] = FROM_LOG[templateId] || FROM_SITE[templateId] || "GATEWAY".equals(semanticType)
            || templateId == LogonDecoder.TEMPLATE_ID || templateId == TestRequestDecoder.TEMPLATE_ID;
        ROLES[templateId] = Role.bitsOf(semanticType);
    }
}
