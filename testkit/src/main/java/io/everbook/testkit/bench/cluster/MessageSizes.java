package io.everbook.testkit.bench.cluster;

import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.bench.support.ScriptDryRun;

import java.util.List;

/**
 * The uncompressed sizes of a sample of the generated flow, which the echo repeats.
 *
 * @param commands the length of each command in bytes.
 * @param responses the length of each command's events in bytes.
 * @param events the total number of events.
 */
record MessageSizes(int[] commands, int[] responses, long events) {
    static MessageSizes ofScript() {
        final List<byte[]> block = Script.block();
        final ScriptDryRun run = new ScriptDryRun();
        return new MessageSizes(
            block.stream().mapToInt(bytes -> bytes.length).toArray(), run.answerLengths(block), run.eventCount());
    }
}
