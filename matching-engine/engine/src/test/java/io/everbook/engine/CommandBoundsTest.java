package io.everbook.engine;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Commands are read straight from memory: one that its caller says is longer than its buffer must not be.
 */
class CommandBoundsTest {
    @Test
    void shouldReadNothingBeyondTheBuffer() {
        final MatchingEngine engine = MatchingEngine.create(EngineConfig.defaults().beginningWith(LOGIC_VERSION));
        final UnsafeBuffer command = new UnsafeBuffer(ByteBuffer.allocateDirect(64));
        assertThatThrownBy(() -> engine.apply(1, 1, 1, command, 0, 128, new EventBuffer()))
            .isInstanceOf(IndexOutOfBoundsException.class);
    }
}
