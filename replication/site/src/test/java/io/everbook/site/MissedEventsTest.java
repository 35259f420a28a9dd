package io.everbook.site;

import io.everbook.api.Command;
import io.everbook.api.DefineParticipant;
import io.everbook.api.EventCursor;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.Genesis;
import io.everbook.protocol.HistoryAnnouncedDecoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** A new leader sends the events that a client has missed after the response to its logon. */
class MissedEventsTest {
    private static final int PARTITION = 1;
    private static final int COMMANDS = 30;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private LoneLeader leader;
    private List<String> live;
    private long number;

    @BeforeEach
    void decideCommands(@TempDir final Path directory) {
        leader = new LoneLeader(directory, Genesis.OPERATOR_PARTICIPANT, StopPoints.NONE);
        logOn(0);
        submit(COMMANDS);
        live = numberedEvents();
        assertThat(live).hasSize(COMMANDS);
        leader.beginTerm();
    }

    @AfterEach
    void close() {
        leader.close();
        assertThat(leader.halts).isEmpty();
    }

    @Test
    void shouldSendExactlyTheMissedEventsAndOnlyForTheFirstLogon() {
        assertThat(logOn(8)).isEqualTo(live.subList(7, COMMANDS));
        assertThat(logOn(8)).isEmpty();
    }

    @Test
    void shouldSendNothingToAClientThatHasNotAskedOrIsNotBehind() {
        for (final int nextEvent : new int[] {0, COMMANDS + 1, COMMANDS + 2, -1, Integer.MIN_VALUE}) {
            assertThat(logOn(nextEvent)).as("from event " + nextEvent).isEmpty();
            leader.beginTerm();
        }
    }

    @Test
    void shouldLeaveALongGapToTheReplay() {
        for (int term = 0; term < 3; term++) {
            submit(400);
            leader.beginTerm();
        }
        assertThat(logOn(1)).isEmpty();
        leader.beginTerm();
        assertThat(logOn((int) number - 99)).hasSize(100);
    }

    private void submit(final int commands) {
        for (int i = 0; i < commands; i++) {
            leader.bring(command, 0, new DefineParticipant().participant(2)
                .encode(command, 0, PARTITION, Genesis.OPERATOR_SESSION, ++number, 0));
        }
    }

    private List<String> logOn(final int nextEvent) {
        leader.egress.clear();
        command.setMemory(0, command.capacity(), (byte) 0);
        final LogonEncoder logon = new LogonEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder());
        logon.header().session(Genesis.OPERATOR_SESSION).partition(PARTITION).instrument(nextEvent);
        leader.bring(command, 0, logon.limit());
        return numberedEvents();
    }

    private List<String> numberedEvents() {
        final List<String> found = new ArrayList<>();
        for (final byte[] message : leader.egress) {
            final EventCursor events = new EventCursor().wrap(new UnsafeBuffer(message), 0, message.length);
            while (events.next()) {
                if (events.templateId() != HistoryAnnouncedDecoder.TEMPLATE_ID && events.header().eventNumber() > 0) {
                    found.add(HexFormat.of().formatHex(message, events.offset(), events.offset() + events.length()));
                }
            }
        }
        return found;
    }
}
