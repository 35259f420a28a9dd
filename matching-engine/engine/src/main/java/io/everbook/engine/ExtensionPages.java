package io.everbook.engine;

import io.everbook.api.EverbookException;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.InstrumentSection;
import io.everbook.api.internal.Internal;
import io.everbook.engine.extension.host.Faults;
import io.everbook.engine.state.EngineState;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Reads extensions for the venue file and the operator's commands, on the engine's thread between commands.
 *
 * @hidden
 */
@Internal
public final class ExtensionPages {
    private final EngineState state;
    private final ExtensionsView view;

    /**
     * Creates a reader.
     *
     * @param engine the engine.
     */
    public ExtensionPages(final MatchingEngine engine) {
        state = engine.money().state();
        view = engine.extensions();
    }

    /**
     * {@return a registered or active extension}
     *
     * @param name its name.
     */
    public ExtensionFactory factory(final String name) {
        final ExtensionsView.Status active = activation(name);
        return active == null ? state.bounds().policies().extension(name) : view.factory(active.id());
    }

    /**
     * {@return the reference price in an instrument's rules, which a mark does not replace; negative if there is none}
     *
     * @param instrument the id of a listed instrument.
     */
    public long staticPrice(final int instrument) {
        return state.instruments().find(instrument).rules().staticPrice();
    }

    List<String> registered() {
        final List<String> names = new ArrayList<>(state.bounds().policies().extensions().names());
        for (final ExtensionsView.Status status : view.list()) {
            if (!names.contains(status.name())) {
                names.add(status.name());
            }
        }
        return names;
    }

    /** Returns null unless this version is the activated one. */
    ExtensionsView.Status activation(final String name) {
        for (final ExtensionsView.Status status : view.list()) {
            if (status.name().equals(name)) {
                return status;
            }
        }
        return null;
    }

    int ownerOf(final int instrument) {
        return view.ownerOf(instrument);
    }

    /** Returns null if the instrument has no section. */
    long[] values(final int instrument) {
        final long[] values = ask(instrument, (section, extension) -> section.values(extension, instrument), null);
        if (values != null && values.length > InstrumentSection.MAX_VALUES) {
            throw new EverbookException("the extension of instrument " + instrument + " reports " + values.length
                + " values; the limit is " + InstrumentSection.MAX_VALUES);
        }
        return values;
    }

    int list(final RowSink out) {
        for (final String name : registered()) {
            final ExtensionsView.Status status = activation(name);
            out.row().put("id", factory(name).id()).put("name", name)
                .put("state", status == null ? "REGISTERED" : status.failed() ? "FAILED" : "ACTIVE");
        }
        return 0;
    }

    int status(final long[] instrumentAndAccount, final RowSink out) {
        final int instrument = (int) instrumentAndAccount[0];
        return ask(instrument, (section, extension) -> {
            section.status(extension, instrument, (int) instrumentAndAccount[1], out.row()::put);
            return 0;
        }, 0);
    }

    /** A query must not stop the site, whatever the extension throws. */
    private <T> T ask(final int instrument, final BiFunction<InstrumentSection, Extension, T> query, final T none) {
        for (final ExtensionsView.Status status : view.list()) {
            try {
                final InstrumentSection section =
                    status.id() == ownerOf(instrument) ? factory(status.name()).section() : null;
                if (section != null) {
                    return query.apply(section, view.find(status.id()));
                }
            } catch (final Throwable ex) {
                throw Faults.describe(
                    "the extension " + status.name() + " cannot describe instrument " + instrument, ex);
            }
        }
        return none;
    }
}
