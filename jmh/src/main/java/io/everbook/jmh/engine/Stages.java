package io.everbook.jmh.engine;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Attributes the time of the full command path to its stages, using Java Flight Recorder samples. Each sample counts
 * for the innermost stage on its stack.
 */
final class Stages {
    private static final String SAMPLE = "jdk.ExecutionSample";
    private static final String ENGINE = "io.everbook.engine.MatchingEngine";
    private static final String BETWEEN = "the way between them";
    private static final Map<String, List<String>> CLASSES = new LinkedHashMap<>();

    static {
        CLASSES.put("decoding", List.of("IncomingCommand", "CommandGate", "FieldCheck", "Templates", "OrderTerms"));
        CLASSES.put("sessions, numbers, window",
            List.of("Session", "Sessions", "DecidedWindow", "Connections", "Participants", "IdIndex"));
        CLASSES.put("digest", List.of("CommandDigest"));
        CLASSES.put("checks, self-trade included",
            List.of("EntryCheck", "AmendCheck", "InstrumentStates", "MatchGuard"));
        CLASSES.put("client order ids", List.of("ClientOrderIndex", "IndexBacklog", "OrderFinder"));
        CLASSES.put("books and matching", List.of(
            "Orders", "OrderSlab", "Book", "BookSide", "LevelSlab", "LevelTree", "Grid", "Matcher", "Instrument"));
        CLASSES.put("events", List.of("EventFrame", "EventPublisher", "EventMemory", "TradeHandler"));
    }

    private final Map<String, Integer> samples = new LinkedHashMap<>();

    /**
     * Profiles a task.
     *
     * @param work the task, which should run for a few seconds.
     * @return the fraction of the samples in each stage.
     */
    Map<String, Double> run(final Runnable work) {
        CLASSES.keySet().forEach(stage -> samples.put(stage, 0));
        samples.put(BETWEEN, 0);
        try (Recording recording = new Recording()) {
            recording.enable(SAMPLE).withPeriod(Duration.ofMillis(1));
            recording.start();
            work.run();
            recording.stop();
            final Path file = Files.createTempFile("everbook-stages-", ".jfr");
            try {
                recording.dump(file);
                read(file);
            } finally {
                Files.delete(file);
            }
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read the flight recording", e);
        }
        final double all = samples.values().stream().mapToInt(Integer::intValue).sum();
        final Map<String, Double> shares = new LinkedHashMap<>();
        samples.forEach((stage, count) -> shares.put(stage, count / all));
        return shares;
    }

    private void read(final Path file) throws IOException {
        try (RecordingFile events = new RecordingFile(file)) {
            while (events.hasMoreEvents()) {
                final RecordedEvent event = events.readEvent();
                if (event.getEventType().getName().equals(SAMPLE) && event.getStackTrace() != null) {
                    count(event.getStackTrace().getFrames());
                }
            }
        }
    }

    private void count(final List<RecordedFrame> frames) {
        if (frames.stream().anyMatch(Stages::isPreparation)) {
            return;
        }
        String innermost = null;
        for (final RecordedFrame frame : frames) {
            final String type = frame.getMethod().getType().getName();
            if (innermost == null) {
                innermost = stage(type.substring(type.lastIndexOf('.') + 1));
            }
            if (type.equals(ENGINE)) {
                samples.merge(innermost == null ? BETWEEN : innermost, 1, Integer::sum);
                return;
            }
        }
    }

    private static boolean isPreparation(final RecordedFrame frame) {
        return frame.getMethod().getName().equals("begin")
            && frame.getMethod().getType().getName().equals(BenchmarkFork.class.getName());
    }

    private static String stage(final String type) {
        return CLASSES.entrySet().stream().filter(stage -> stage.getValue().contains(type))
            .map(Map.Entry::getKey).findFirst().orElse(null);
    }
}
