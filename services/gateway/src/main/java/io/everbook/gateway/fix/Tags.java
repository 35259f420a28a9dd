package io.everbook.gateway.fix;

/** The FIX tags that the gateway reads or writes. */
final class Tags {
    static final int ACCOUNT = 1;
    static final int AVG_PX = 6;
    static final int BEGIN_SEQ_NO = 7;
    static final int CL_ORD_ID = 11;
    static final int COMMISSION = 12;
    static final int COMM_TYPE = 13;
    static final int CUM_QTY = 14;
    static final int CURRENCY = 15;
    static final int END_SEQ_NO = 16;
    static final int EXEC_ID = 17;
    static final int EXEC_INST = 18;
    static final int EXEC_REF_ID = 19;
    static final int LAST_PX = 31;
    static final int LAST_QTY = 32;
    static final int MSG_SEQ_NUM = 34;
    static final int MSG_TYPE = 35;
    static final int NEW_SEQ_NO = 36;
    static final int ORDER_ID = 37;
    static final int ORDER_QTY = 38;
    static final int ORD_STATUS = 39;
    static final int ORD_TYPE = 40;
    static final int ORIG_CL_ORD_ID = 41;
    static final int POSS_DUP_FLAG = 43;
    static final int PRICE = 44;
    static final int SENDER_COMP_ID = 49;
    static final int SENDING_TIME = 52;
    static final int SIDE = 54;
    static final int SYMBOL = 55;
    static final int TARGET_COMP_ID = 56;
    static final int TEXT = 58;
    static final int TIME_IN_FORCE = 59;
    static final int TRANSACT_TIME = 60;
    static final int RAW_DATA = 96;
    static final int POSS_RESEND = 97;
    static final int STOP_PX = 99;
    static final int CXL_REJ_REASON = 102;
    static final int ORD_REJ_REASON = 103;
    static final int MIN_QTY = 110;
    static final int MAX_FLOOR = 111;
    static final int ORIG_SENDING_TIME = 122;
    static final int GAP_FILL_FLAG = 123;
    static final int EXPIRE_TIME = 126;
    static final int RESET_SEQ_NUM_FLAG = 141;
    static final int NO_RELATED_SYM = 146;
    static final int EXEC_TYPE = 150;
    static final int LEAVES_QTY = 151;
    static final int CASH_ORDER_QTY = 152;
    static final int PEG_OFFSET_VALUE = 211;
    static final int MD_REQ_ID = 262;
    static final int SUBSCRIPTION_REQUEST_TYPE = 263;
    static final int MARKET_DEPTH = 264;
    static final int MD_UPDATE_TYPE = 265;
    static final int AGGREGATED_BOOK = 266;
    static final int NO_MD_ENTRY_TYPES = 267;
    static final int NO_MD_ENTRIES = 268;
    static final int MD_ENTRY_TYPE = 269;
    static final int MD_ENTRY_PX = 270;
    static final int MD_ENTRY_SIZE = 271;
    static final int MD_ENTRY_ID = 278;
    static final int MD_UPDATE_ACTION = 279;
    static final int MD_REQ_REJ_REASON = 281;
    static final int SECURITY_REQ_ID = 320;
    static final int SECURITY_RESPONSE_ID = 322;
    static final int SECURITY_TRADING_STATUS = 326;
    static final int NUMBER_OF_ORDERS = 346;
    static final int REF_MSG_TYPE = 372;
    static final int EXEC_RESTATEMENT_REASON = 378;
    static final int BUSINESS_REJECT_REASON = 380;
    static final int CXL_REJ_RESPONSE_TO = 434;
    static final int PARTY_ID_SOURCE = 447;
    static final int PARTY_ID = 448;
    static final int PARTY_ROLE = 452;
    static final int NO_PARTY_IDS = 453;
    static final int COMM_CURRENCY = 479;
    static final int SECONDARY_EXEC_ID = 527;
    static final int MASS_CANCEL_REQUEST_TYPE = 530;
    static final int MASS_CANCEL_RESPONSE = 531;
    static final int MASS_CANCEL_REJECT_REASON = 532;
    static final int TOTAL_AFFECTED_ORDERS = 533;
    static final int USERNAME = 553;
    static final int PASSWORD = 554;
    static final int SECURITY_LIST_REQUEST_TYPE = 559;
    static final int SECURITY_REQUEST_RESULT = 560;
    static final int ROUND_LOT = 561;
    static final int MIN_TRADE_VOL = 562;
    static final int WORKING_INDICATOR = 636;
    static final int ORD_STATUS_REQ_ID = 790;
    static final int COPY_MSG_INDICATOR = 797;
    static final int PEG_MOVE_TYPE = 835;
    static final int PEG_OFFSET_TYPE = 836;
    static final int LAST_LIQUIDITY_IND = 851;

    /** In a Logon: after how many milliseconds without a connection the session's orders are cancelled. */
    static final int CANCEL_ON_DISCONNECT = 9013;
    /** In a Logon: the ExecID after which reports are to be sent. */
    static final int AFTER_EXEC_ID = 9017;

    private Tags() {
    }
}
