package io.everbook.standby;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The result of a promotion, with what the promoted site knows about the end of the previous generation.
 *
 * @param site the name of the promoted site.
 * @param generation the number of the new generation.
 * @param members the voting members of the new generation.
 * @param received when the site received the request, by its own clock.
 * @param leaderMs the time from then until a leader was elected, in milliseconds.
 * @param lastSequence the last record that was kept.
 * @param behind how many further records any site had announced. Records that the old members decided after their last
 *     beacon are lost in addition.
 * @param outage whether instruments wait for a reopening plan.
 * @param sessions the position of each session; empty after a planned migration.
 * @param cut whether the list of sessions was truncated to fit into the response.
 * @param file the path of the complete report on the promoted site.
 */
public record PromotionReport(
    String site,
    int generation,
    List<String> members,
    Instant received,
    long leaderMs,
    long lastSequence,
    long behind,
    boolean outage,
    List<Session> sessions,
    boolean cut,
    String file) {
    private static final Pattern SESSION = Pattern.compile("(?m)^session\\.(\\d+)=participant (\\d+) loggedOn (\\w+)"
        + " keptCommand (\\d+) knownCommand (\\d+) keptEvent (\\d+)$");

    /**
     * The position of one session. Its commands and events above the kept numbers are lost, and all others are kept.
     *
     * @param session the session id.
     * @param participant the session's participant.
     * @param loggedOn whether the session was logged on at the last kept record.
     * @param keptCommand the number of its last kept command.
     * @param knownCommand the highest command number that a member had announced.
     * @param keptEvent the number of its last kept event.
     */
    public record Session(
        int session, int participant, boolean loggedOn, long keptCommand, long knownCommand, long keptEvent) {
    }

    static PromotionReport parse(final String text) {
        final Map<String, String> reported =
            text.lines().map(line -> line.split("=", 2)).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        final List<Session> sessions = SESSION.matcher(text).results().map(row -> new Session(
            Integer.parseInt(row.group(1)), Integer.parseInt(row.group(2)), Boolean.parseBoolean(row.group(3)),
            Long.parseLong(row.group(4)), Long.parseLong(row.group(5)), Long.parseLong(row.group(6)))).toList();
        return new PromotionReport(reported.get("site"), Integer.parseInt(reported.get("generation")),
            List.of(reported.get("members").split(",")), Instant.parse(reported.get("received")),
            Long.parseLong(reported.get("leaderMs")), Long.parseLong(reported.get("lastSequence")),
            Long.parseLong(reported.get("behind")), Boolean.parseBoolean(reported.get("outage")), sessions,
            reported.containsKey("cut"), reported.get("file"));
    }
}
