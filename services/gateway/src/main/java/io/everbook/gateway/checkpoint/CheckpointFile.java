package io.everbook.gateway.checkpoint;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.FrozenState;
import io.everbook.engine.MatchingEngine;
import io.everbook.files.AtomicFiles;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ParticipantGroup;
import io.everbook.gateway.state.StatePart;
import io.everbook.gateway.state.Symbol;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A checkpoint on disk: a ZIP file with a header, one JSON document for each {@link StatePart}, and an engine snapshot.
 * The documents' keys are the names of the records' components, so renaming a component changes the format.
 *
 * @param header its first entry.
 */
record CheckpointFile(Path path, Header header) {
    static final int FORMAT = 1;

    private static final String JSON = ".json";
    private static final String ENGINE = "engine";

    /** Identifies the record up to which the checkpoint reaches, and the engine settings that produced it. */
    record Header(int format, long sequence, long chain, String settings) {
        private static final String GROUP = "gateway.participants=";

        /** A group is part of the settings, so that a release without groups skips the checkpoint. */
        static String settings(final EngineConfig engine, final ParticipantGroup group) {
            return engine.canonical() + (group.isAll() ? "" : GROUP + group);
        }

        /** Whether the checkpoint has all the state of a gateway with these settings. */
        boolean suits(final EngineConfig engine, final ParticipantGroup group) {
            final String[] parts = String.valueOf(settings).split(GROUP, 2);
            return engine.canonical().equals(parts[0])
                && (parts.length == 1 || ParticipantGroup.parse(parts[1]).covers(group));
        }
    }

    /** The parts by name, and the engine if it was requested. */
    record Content(Map<String, Object> parts, MatchingEngine engine) {
    }

    static CheckpointFile open(final Path path) throws IOException {
        try (ZipInputStream zip = input(path)) {
            final Header header = zip.getNextEntry() == null ? null : read(zip, Header.class, UnaryOperator.identity());
            if (header == null || header.format() != FORMAT) {
                throw new IOException("it is not a checkpoint of format " + FORMAT);
            }
            return new CheckpointFile(path, header);
        }
    }

    /** Reads the parts that the exchange view has registered, and the engine unless the configuration is null. */
    Content read(final ExchangeView exchange, final EngineConfig config) throws IOException {
        final Map<String, Object> parts = new HashMap<>();
        MatchingEngine engine = null;
        try (ZipInputStream zip = input(path)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                for (final StatePart<?> part : exchange.parts()) {
                    if (entry.getName().equals(part.name() + JSON)) {
                        parts.put(part.name(), read(zip, part.type(), exchange::named));
                    }
                }
                if (config != null && entry.getName().equals(ENGINE)) {
                    engine = EngineImage.read(zip, config);
                }
            }
        }
        return new Content(parts, engine);
    }

    /** Returns the length of the engine's image. The file is renamed after an fsync, so it is complete or absent. */
    long write(final Map<String, Object> parts, final FrozenState engine) throws IOException {
        final Path unfinished = path.resolveSibling("unfinished");
        try (FileOutputStream file = new FileOutputStream(unfinished.toFile());
            ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(file))) {
            zip.setLevel(Deflater.BEST_SPEED);
            write(zip, "header", header);
            for (final Map.Entry<String, Object> part : parts.entrySet()) {
                write(zip, part.getKey(), part.getValue());
            }
            zip.putNextEntry(new ZipEntry(ENGINE));
            final long length = EngineImage.write(engine, zip);
            zip.finish();
            zip.flush();
            file.getFD().sync();
            AtomicFiles.rename(unfinished, path);
            return length;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private static void write(final ZipOutputStream zip, final String name, final Object state) throws IOException {
        zip.putNextEntry(new ZipEntry(name + JSON));
        final Writer out = new BufferedWriter(new OutputStreamWriter(zip, UTF_8));
        gson(UnaryOperator.identity()).toJson(state, out);
        out.flush();
    }

    private static <T> T read(final ZipInputStream zip, final Class<T> type, final UnaryOperator<Symbol> naming) {
        return gson(naming).fromJson(new InputStreamReader(zip, UTF_8), type);
    }

    private static Gson gson(final UnaryOperator<Symbol> naming) {
        return new GsonBuilder().registerTypeAdapter(Symbol.class, new SymbolAdapter(naming).nullSafe()).create();
    }

    private static ZipInputStream input(final Path path) throws IOException {
        return new ZipInputStream(new BufferedInputStream(Files.newInputStream(path)));
    }
}
