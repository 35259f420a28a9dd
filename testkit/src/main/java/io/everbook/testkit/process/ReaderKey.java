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
    private final Workspace workspace;
    private final SiteGroup sites;
    private final String symbols;
    private final Path file;

    /**
     * Writes a new key to a file. The sites must accept its {@link #definition()} before it is used.
     *
     * @param workspace the directories of the run.
     * @param sites the sites whose journal is read.
     * @param symbols the settings that name the instruments.
     */
    public ReaderKey(final Workspace workspace, final SiteGroup sites, final String symbols) {
        this.workspace = workspace;
        this.sites = sites;
        this.symbols = symbols;
        file = workspace.configuration("reader-key");
        SyncedFile.write(file, Genesis.OPERATOR_PARTICIPANT + ":" + key.own());
    }

    /** {@return the command that defines the key} */
    public DefineKey definition() {
        return new DefineKey().participant(Genesis.OPERATOR_PARTICIPANT).name("readers").proof(key.known())
            .rights(KeyRight.TRADER, KeyRight.GATEWAY, KeyRight.JOURNAL);
    }

    /** {@return the configuration of a client in this process} */
    public ClientConfig client() {
        return new ClientConfig().members(sites.members()).participant(Genesis.OPERATOR_PARTICIPANT).secret(key.own());
    }

    /**
     * {@return the lines of a process's configuration}
     *
     * @param prefix {@code history} or {@code gateway}.
     * @param name the name of its directory.
     */
    public String settings(final String prefix, final String name) {
        return String.join("\n", "cluster.members=" + sites.members(), "cluster.standbys=" + sites.standbys(), symbols,
            prefix + ".dir=" + workspace.shm().resolve(name), prefix + ".host=127.0.0.1",
            prefix + ".credentialsFile=" + file, "");
    }
}
