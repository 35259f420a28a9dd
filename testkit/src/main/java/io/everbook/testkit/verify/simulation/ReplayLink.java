package io.everbook.testkit.verify.simulation;

import io.everbook.api.internal.NamedFields;
import io.everbook.client.link.InquiryLink;
import io.everbook.protocol.EventReplayEndEncoder;
import io.everbook.protocol.EventReplayRequestDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReturnAddressDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Answers a client's requests for missed events from the simulated journals, by the rules of a site's inquiry port. */
final class ReplayLink implements InquiryLink {
    private static final int COMPLETE = 0;
    private static final int REFUSED = 2;
    private static final int DELETED = 4;

    private final World world;
    private final int session;
    private final Queue<byte[]> answers = new ArrayDeque<>();

    ReplayLink(final World world, final int session) {
        this.world = world;
        this.session = session;
    }

    @Override
    public int sites() {
        return World.SITES;
    }

    @Override
    public int member(final int site) {
        return site;
    }

    @Override
    public boolean send(final int id, final DirectBuffer buffer, final int offset, final int length) {
        final SimulatedProcess site = world.machines.get(id).process;
        if (site == null || !world.network.connects(session, id)) {
            return false;
        }
        final EventReplayRequestDecoder request =
            new EventReplayRequestDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        final int end = request.sbeSkip().limit();
        if (site.shared.serves(end == offset + length ? 0
            : NamedFields.generation(
                new ReturnAddressDecoder().wrapAndApplyHeader(buffer, end, new MessageHeaderDecoder())))) {
            final byte[] last = new byte[MessageHeaderEncoder.ENCODED_LENGTH + EventReplayEndEncoder.BLOCK_LENGTH];
            new EventReplayEndEncoder().wrapAndApplyHeader(new UnsafeBuffer(last), 0, new MessageHeaderEncoder())
                .correlationId(request.correlationId()).session(session).result(replay(site.disk, request));
            answers.add(last);
        }
        return true;
    }

    @Override
    public byte[] responseChannel() {
        return "aeron:udp?endpoint=127.0.0.1:1".getBytes(UTF_8);
    }

    @Override
    public int responseStream() {
        return 1;
    }

    @Override
    public int poll(final Listener listener) {
        while (!answers.isEmpty()) {
            final byte[] message = answers.remove();
            listener.onMessage(new UnsafeBuffer(message), 0, message.length);
        }
        return 0;
    }

    @Override
    public void renew() {
        answers.clear();
    }

    @Override
    public void close() {
        answers.clear();
    }

    private int replay(final SimulatedDisk disk, final EventReplayRequestDecoder request) {
        final Chain<StoredRecord> upTo = disk.journal.prefix(request.toSequence());
        final StoredRecord logon = disk.journal.prefix(request.logonSequence()).last;
        if (disk.journal.length < Math.max(request.toSequence(), request.logonSequence())
            || !logon.is(LogonDecoder.TEMPLATE_ID) || ownEvents(logon).findAny().isEmpty()
            || ownEvents(upTo.last).noneMatch(event -> event.number() == request.toEvent())) {
            return REFUSED;
        }
        final List<byte[]> events = upTo.after(disk.deleted).stream().flatMap(this::ownEvents)
            .filter(event -> event.number() >= request.fromEvent() && event.number() <= request.toEvent())
            .map(StoredRecord.Event::bytes).toList();
        if (request.logonSequence() <= disk.deleted || events.size() <= request.toEvent() - request.fromEvent()) {
            return DELETED;
        }
        answers.addAll(events);
        return COMPLETE;
    }

    private Stream<StoredRecord.Event> ownEvents(final StoredRecord record) {
        return record.events().stream().filter(event -> event.session() == session);
    }
}
