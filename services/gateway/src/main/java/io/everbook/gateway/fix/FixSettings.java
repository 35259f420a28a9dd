package io.everbook.gateway.fix;

import java.time.Duration;
import java.util.Map;

/**
 * The settings of the FIX session layer.
 *
 * @param compId          the exchange's CompID.
 * @param sessions        the session that each SenderCompID names for order entry.
 * @param dropCopies      the participant that each SenderCompID names for drop copy.
 * @param maxResendAge    the age above which a resent order is rejected; zero for no limit.
 * @param hasMicroseconds whether timestamps have six decimals instead of three.
 * @param resets          null if only ResetSeqNumFlag restarts sequence numbers.
 */
public record FixSettings(
    String compId, Map<String, Integer> sessions, Map<String, Integer> dropCopies, Duration maxResendAge,
    boolean hasMicroseconds, ResetSchedule resets) {
}
