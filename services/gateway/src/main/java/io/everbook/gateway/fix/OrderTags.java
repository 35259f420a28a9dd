package io.everbook.gateway.fix;

/** The FIX tags of quotes, mass status requests and other order entry fields that {@link Tags} does not list. */
final class OrderTags {
    static final int SECURITY_ID = 48;
    static final int QUOTE_ID = 117;
    static final int BID_PX = 132;
    static final int OFFER_PX = 133;
    static final int BID_SIZE = 134;
    static final int OFFER_SIZE = 135;
    static final int DEF_BID_SIZE = 293;
    static final int DEF_OFFER_SIZE = 294;
    static final int NO_QUOTE_ENTRIES = 295;
    static final int NO_QUOTE_SETS = 296;
    static final int QUOTE_STATUS = 297;
    static final int QUOTE_CANCEL_TYPE = 298;
    static final int QUOTE_REJECT_REASON = 300;
    static final int QUOTE_RESPONSE_LEVEL = 301;
    static final int BUSINESS_REJECT_REF_ID = 379;
    static final int PARTY_SUB_ID = 523;
    static final int QUOTE_TYPE = 537;
    static final int MASS_STATUS_REQ_ID = 584;
    static final int MASS_STATUS_REQ_TYPE = 585;
    static final int NO_PARTY_SUB_IDS = 802;
    static final int PARTY_SUB_ID_TYPE = 803;
    static final int TOT_NUM_REPORTS = 911;
    static final int LAST_RPT_REQUESTED = 912;

    private OrderTags() {
    }
}
