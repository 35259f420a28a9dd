package io.everbook.engine.rules.extension;

import io.everbook.api.Command;
import io.everbook.api.EventDispatcher;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VersionedEngine;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Snapshot;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteReportEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

/** Numbers commands and applies them to an engine. A session's connection has the session's id. */
final class Driver {
    static final int OPERATOR = Genesis.OPERATOR_SESSION;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final EventBuffer events = new EventBuffer();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final Map<Integer, Long> numbers = new HashMap<>();
    private final EngineConfig config;
    private final int budget;
    private MatchingEngine engine;
    private long timeNs = 1_000;

    Driver(final EngineConfig config, final int budget) {
        this.config = config;
        this.budget = budget;
        engine = VersionedEngine.withBudget(config, budget, null);
        logon(OPERATOR, Genesis.OPERATOR_PARTICIPANT);
    }

    MatchingEngine engine() {
        return engine;
    }

    Driver at(final long nextTimeNs) {
        timeNs = nextTimeNs;
        return this;
    }

    void open(final int connection, final int participant) {
        apply(0, put(CommandBytes.of(CommandBytes.CONNECTION_OPENED, 0, 0, 0)
            .putI64(48, connection).putI32(56, participant)));
    }

    void logon(final int session, final int participant) {
        open(session, participant);
        apply(session, put(CommandBytes.of(CommandBytes.LOGON, session, 0, 0)));
    }

    void send(final int session, final Command<?> command) {
        numbers.merge(session, 1L, Long::sum);
        resend(session, command);
    }

    void resend(final int session, final Command<?> command) {
        apply(session, command.encode(buffer, 0, 1, session, numbers.get(session), 0));
    }

    void advance() {
        apply(0, put(CommandBytes.of(CommandBytes.TIME_ADVANCED, 0, 0, 0)));
    }

    /** Reports a policy or an extension for one of three sites. */
    void report(final int connection, final int member, final int policyHash) {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        new SiteReportEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).member(member).members(3)
            .maxLogicVersion(MatchingEngine.LOGIC_VERSION).pad1(policyHash).header().partition(1);
        apply(connection, MessageHeaderEncoder.ENCODED_LENGTH + SiteReportEncoder.BLOCK_LENGTH);
    }

    /** Continues with an engine that is restored from this one's snapshot. */
    void restore() {
        final MatchingEngine before = engine;
        engine = VersionedEngine.withBudget(config, budget, Snapshot.of(before).source());
        assertThat(engine.fullHash()).as("restored hash").isEqualTo(before.fullHash());
        assertThat(engine.nextDueNs()).as("restored due time").isEqualTo(before.nextDueNs());
    }

    /** Decodes the last record. */
    List<DecodedEvent> events() {
        final List<DecodedEvent> decoded = new ArrayList<>();
        dispatcher.dispatchAll(
            events.buffer(), events.eventsOffset(), events.eventsLength(), DecodedEvent.listener(decoded::add));
        return decoded;
    }

    byte[] eventBytes() {
        final byte[] bytes = new byte[events.eventsLength()];
        events.buffer().getBytes(events.eventsOffset(), bytes);
        return bytes;
    }

    private void apply(final long connection, final int length) {
        engine.apply(engine.sequence() + 1, timeNs, connection, buffer, 0, length, events);
    }

    private int put(final CommandBytes command) {
        buffer.putBytes(0, command.array());
        return command.array().length;
    }
}
