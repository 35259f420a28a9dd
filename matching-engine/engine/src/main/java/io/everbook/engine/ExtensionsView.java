package io.everbook.engine;

import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.extension.host.Hosts;
import io.everbook.engine.extension.store.ExtensionState;
import io.everbook.engine.state.EngineState;

import java.util.ArrayList;
import java.util.List;

/** A live view of the active extensions. Use it on the engine's thread between commands. */
public final class ExtensionsView {
    private final EngineState state;
    private final Hosts hosts;

    ExtensionsView(final EngineState state, final Hosts hosts) {
        this.state = state;
        this.hosts = hosts;
    }

    /**
     * Describes an extension.
     *
     * @param id its id.
     * @param name the name of the active version.
     * @param failed whether a fault has disabled it.
     */
    public record Status(int id, String name, boolean failed) {
    }

    /**
     * Finds an extension's instance, through which its state can be read. Each activation creates a new one.
     *
     * @param id the extension id.
     * @return the instance, or null if the extension has not been activated.
     */
    public Extension find(final int id) {
        return hosts.find(id) == null ? null : hosts.find(id).instance();
    }

    ExtensionFactory factory(final int id) {
        return hosts.find(id).factory();
    }

    /**
     * Finds the owner of an instrument.
     *
     * @param instrument the instrument id.
     * @return the extension id, or 0 if there is none.
     */
    public int ownerOf(final int instrument) {
        final Instrument found = state.instruments().ofId(instrument);
        return found == null || found.ownership() == null ? 0 : found.ownership().extension();
    }

    /**
     * Checks who clears an instrument.
     *
     * @param instrument the instrument id.
     * @return true if an extension replaces the risk policy there.
     */
    public boolean clears(final int instrument) {
        final Instrument found = state.instruments().ofId(instrument);
        return found != null && found.isCleared();
    }

    /** {@return all extensions, in the order of their first activation} */
    public List<Status> list() {
        final List<Status> all = new ArrayList<>();
        for (int place = 0; place < hosts.count(); place++) {
            final ExtensionState stored = hosts.at(place).stored();
            all.add(new Status(stored.id(), stored.name(), stored.hasFailed()));
        }
        return all;
    }
}
