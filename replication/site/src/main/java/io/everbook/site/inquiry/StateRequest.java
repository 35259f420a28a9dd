package io.everbook.site.inquiry;

import io.everbook.api.ParticipantKey;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.StateRequestDecoder;
import io.everbook.site.query.StateClient;
import io.everbook.site.query.Topics;

import java.nio.charset.StandardCharsets;

/** A decoded request for a page of the engine's state. */
record StateRequest(
    long correlationId,
    long requiredSequence,
    long cursor,
    int responseStream,
    String responseChannel,
    byte[] credentials,
    String topic,
    String argument) {

    static StateRequest of(final StateRequestDecoder from) {
        final byte[] channel = new byte[from.responseChannelLength()];
        from.getResponseChannel(channel, 0, channel.length);
        final byte[] credentials = new byte[from.credentialsLength()];
        from.getCredentials(credentials, 0, credentials.length);
        final byte[] topic = new byte[from.topicLength()];
        from.getTopic(topic, 0, topic.length);
        final byte[] argument = new byte[from.argumentLength()];
        from.getArgument(argument, 0, argument.length);
        return new StateRequest(from.correlationId(), from.requiredSequence(), from.cursor(), from.responseStream(),
            new String(channel, StandardCharsets.US_ASCII), credentials, new String(topic, StandardCharsets.UTF_8),
            new String(argument, StandardCharsets.UTF_8));
    }

    /** Returns null if the engine is behind the required sequence. */
    StateClient.Page read(final MatchingEngine engine, final ParticipantKey key) {
        return engine.sequence() < requiredSequence ? null : Topics.read(engine, key, topic, argument, cursor);
    }
}
