package io.everbook.testkit.verify.check;

import io.everbook.api.CommandDigest;
import io.everbook.api.EventDispatcher;
import io.everbook.journal.RecordView;
import io.everbook.protocol.AlreadyDecidedDecoder;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.InstrumentDefinedDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.LogicVersionChangedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SessionDefinedDecoder;
import io.everbook.protocol.TestResponseDecoder;
import io.everbook.testkit.flow.EventTap;
import io.everbook.testkit.flow.Fill;
import io.everbook.testkit.flow.SeenEvent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A decoded journal record. One instance is reused for all records. */
final class ParsedRecord extends EventTap {
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private final List<SessionEvent> events = new ArrayList<>();
    private final List<Signal> signals = new ArrayList<>();
    private final Map<Integer, InstrumentState> changed = new HashMap<>();
    private RecordView record;
    private int template;
    private int session;
    private long number;
    private long digest;
    private long fills;
    private long passiveFills;
    private int windowDefined;
    private int acceptedInstrument;
    private int initialLogicVersion;

    /** A numbered event and its session. */
    record SessionEvent(int session, SeenEvent event) {
    }

    /** A signal with its template, its hash, the command number that it refers to, and that command's result. */
    record Signal(int session, int template, long hash, long number, long decided, Reason reason, long expected) {
    }

    ParsedRecord wrap(final RecordView view) {
        record = view;
        events.clear();
        signals.clear();
        windowDefined = 0;
        acceptedInstrument = 0;
        initialLogicVersion = 0;
        changed.clear();
        readCommand();
        dispatcher.dispatchAll(view.buffer(), view.eventsOffset(), view.eventsLength(), this);
        return this;
    }

    RecordView view() {
        return record;
    }

    long sequence() {
        return record.sequence();
    }

    int template() {
        return template;
    }

    int session() {
        return session;
    }

    long number() {
        return number;
    }

    long digest() {
        return digest;
    }

    List<SessionEvent> events() {
        return events;
    }

    List<Signal> signals() {
        return signals;
    }

    int windowDefined() {
        return windowDefined;
    }

    /** Returns the number of fills since the first record. */
    long fills() {
        return fills;
    }

    /** Returns the number of fills of resting orders. */
    long passiveFills() {
        return passiveFills;
    }

    /** The instrument that an order entered, 0 if none did. */
    int acceptedInstrument() {
        return acceptedInstrument;
    }

    /** The logic version that a new exchange selected in this record, or 0. */
    int initialLogicVersion() {
        return initialLogicVersion;
    }

    /** Returns the state changes in this record, by instrument. */
    Map<Integer, InstrumentState> changed() {
        return changed;
    }

    /** The terminal response to the record's own command, null if there is none. */
    SeenEvent terminal() {
        return events.stream().map(SessionEvent::event).filter(SeenEvent::terminal).findFirst().orElse(null);
    }

    long terminals() {
        return events.stream().map(SessionEvent::event).filter(SeenEvent::terminal).count();
    }

    private void readCommand() {
        final int offset = record.commandOffset();
        template = 0;
        session = 0;
        number = 0;
        digest = 0;
        if (record.commandLength() >= MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH) {
            message.wrap(record.buffer(), offset);
            header.wrap(record.buffer(), offset + MessageHeaderDecoder.ENCODED_LENGTH);
            template = message.templateId();
            session = header.session();
            number = header.commandNumber();
            digest = CommandDigest.of(record.buffer(), offset, record.commandLength());
        }
    }

    @Override
    protected void onSeen(final int whose, final SeenEvent event) {
        events.add(new SessionEvent(whose, event));
    }

    @Override
    protected void onFill(final int whose, final Fill fill) {
        fills++;
        passiveFills += fill.passive() ? 1 : 0;
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        super.onOrderAccepted(event);
        acceptedInstrument = event.instrument();
    }

    @Override
    public void onSessionDefined(final SessionDefinedDecoder event) {
        super.onSessionDefined(event);
        windowDefined = event.window();
    }

    @Override
    public void onInstrumentDefined(final InstrumentDefinedDecoder event) {
        super.onInstrumentDefined(event);
        changed.put(event.instrument(), event.state());
    }

    @Override
    public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
        super.onInstrumentStateChanged(event);
        changed.put(event.instrument(), event.state());
    }

    /** Only a change that an operator requested belongs to a session. */
    @Override
    public void onLogicVersionChanged(final LogicVersionChangedDecoder event) {
        if (event.header().session() == 0) {
            initialLogicVersion = event.logicVersion();
        } else {
            super.onLogicVersionChanged(event);
        }
    }

    @Override
    public void onLogonAccepted(final LogonAcceptedDecoder event) {
        signal(event.header(), LogonAcceptedDecoder.TEMPLATE_ID, event.lastCommandNumber(), 0, Reason.NONE, 0);
    }

    @Override
    public void onTestResponse(final TestResponseDecoder event) {
        signal(event.header(), TestResponseDecoder.TEMPLATE_ID, event.lastCommandNumber(), 0, Reason.NONE, 0);
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        signal(event.header(), CommandRefusedDecoder.TEMPLATE_ID, event.commandNumber(), 0, event.reason(),
            event.expectedCommandNumber());
    }

    @Override
    public void onAlreadyDecided(final AlreadyDecidedDecoder event) {
        signal(event.header(), AlreadyDecidedDecoder.TEMPLATE_ID, event.commandNumber(), event.decidedSequence(),
            event.result(), 0);
    }

    private void signal(final EventHeaderDecoder event, final int of, final long command, final long decided,
        final Reason reason, final long expected) {
        signals.add(new Signal(event.session(), of, hash(event), command, decided, reason, expected));
    }
}
