package io.everbook.testkit.process;

import io.everbook.api.DefineKey;
import io.everbook.api.KeyRight;
import io.everbook.client.ClientConfig;
import io.everbook.engine.Genesis;
import io.everbook.site.access.NewKey;
import io.everbook.site.generation.SyncedFile;

import java.nio.file.Path;

/** The key and the settings with which gateways and history writers reach sites on loopback. Immutable. */
public final class ReaderKey {
    private final NewKey key = NewKey.pair();
    private final Rig rig;
    private final String symbols;
    private final Path file;

    /**
     * Writes a new key to a file. The sites must accept its {@link #definition()} before it is used.
     *
     * @param rig the sites whose journal is read.
     * @param symbols the settings that name the instruments.
     */
    public ReaderKey(final Rig rig, final String symbols) {
        this.rig = rig;
        this.symbols = symbols;
        file = rig.workspace().configuration("reader-key");
        SyncedFile.write(file, Genesis.OPERATOR_PARTICIPANT + ":" + key.own());
    }

    /** {@return the command that defines the key} */
    public DefineKey definition() {
        return new DefineKey().participant(Genesis.OPERATOR_PARTICIPANT).name("readers").proof(key.known())
            .rights(KeyRight.TRADER, KeyRight.GATEWAY, KeyRight.JOURNAL);
    }

    /** {@return the configuration of a client in this process} */
    public ClientConfig client() {
        return new ClientConfig().members(rig.members()).participant(Genesis.OPERATOR_PARTICIPANT).secret(key.own());
    }

    /**
     * Writes the configuration of a service.
     *
     * @param prefix {@code history} or {@code gateway}.
     * @param name the name of its file and its directory.
     * @param lines further settings.
     * @return the file.
     */
    public Path configure(final String prefix, final String name, final String... lines) {
        final Path configuration = rig.workspace().configuration(name);
        SyncedFile.write(configuration, String.join("\n", "cluster.members=" + rig.members(),
            "cluster.standbys=" + rig.standbys(), symbols, prefix + ".dir=" + rig.workspace().shm().resolve(name),
            prefix + ".host=127.0.0.1", prefix + ".credentialsFile=" + file, String.join("\n", lines), ""));
        return configuration;
    }
}
