package io.everbook.engine.extension.host;

import io.everbook.api.MissingPolicyException;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.extension.store.ExtensionState;
import io.everbook.engine.extension.store.ExtensionStates;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;

/** Creates the instance of each extension: for a restored state, and when a version is activated (EXT-1). */
public final class Hosts {
    private final EngineState state;
    private final ExtensionStates extensions;
    private final Transaction transaction;
    private final Requests requests;
    private final Host[] all = new Host[ExtensionStates.MAX];

    Hosts(final EngineState state, final Transaction transaction, final Requests requests) {
        this.state = state;
        this.transaction = transaction;
        this.requests = requests;
        extensions = state.extensions();
        for (int place = 0; place < extensions.count(); place++) {
            all[place] = restore(extensions.at(place));
        }
    }

    private Host restore(final ExtensionState stored) {
        final Host host = create(stored, stored.name(), state.bounds().extension(stored.name()));
        if (host.hasFailed()) {
            throw host.takeFailure();
        }
        host.install();
        return host;
    }

    private Host create(final ExtensionState stored, final String name, final ExtensionFactory factory) {
        final Host host = new Host(state, stored, name, transaction, requests);
        transaction.call(host, Transaction.Access.READ, (none, given) -> host.create(given), factory);
        return host;
    }

    /** Activates a version. If it fails at once, nothing changes, and the cause is noted as a policy's fault. */
    public Reason activate(final String name) {
        final ExtensionFactory factory =
            state.bounds().amongSites() ? state.bounds().extension(name) : state.bounds().policies().extension(name);
        final int id = factory == null ? 0 : idOf(factory);
        if (id < 1 || id > ExtensionStates.MAX_ID) {
            return Reason.INVALID_FIELD;
        }
        final int place = extensions.placeOf(id);
        if (place == ExtensionStates.MAX) {
            return Reason.TOO_MANY;
        }
        final Host host = create(all[place] == null ? extensions.add(id) : extensions.at(place), name, factory);
        transaction.begin();
        if (transaction.end(transaction.call(host, Transaction.Access.EFFECTS, (extension, any) -> {
            extension.onActivation();
            return any;
        }, name) != null)) {
            host.stored().activate(name);
            host.install();
            all[place] = host;
            return Reason.NONE;
        }
        if (all[place] == null) {
            extensions.removeLast();
        }
        state.policyFaults().raise(PolicyKind.EXTENSION, 0, host.takeFailure());
        return Reason.EXTENSION_FAILED;
    }

    private int idOf(final ExtensionFactory factory) {
        try {
            return factory.id();
        } catch (final MissingPolicyException ex) {
            throw ex;
        } catch (final Throwable ex) {
            if (Faults.isLocal(ex)) {
                throw ex;
            }
            state.policyFaults().raise(PolicyKind.EXTENSION, 0, Faults.describe("an extension's id() failed", ex));
            return 0;
        }
    }

    /** {@return the number of extensions} */
    public int count() {
        return extensions.count();
    }

    /** {@return the host at a place, from 0} */
    public Host at(final int place) {
        return all[place];
    }

    /** {@return the host of an extension, or null} */
    public Host find(final int id) {
        final int place = extensions.placeOf(id);
        return place == count() ? null : all[place];
    }

    /** {@return the host of an instrument's owner} */
    public Host of(final Instrument instrument) {
        return find(instrument.ownership().extension());
    }
}
