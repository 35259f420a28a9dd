package io.everbook.engine;

import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.protocol.Reason;

import java.util.stream.Stream;

/** An extension that accepts every command. The command's type is the bit of the role that it requires. */
final class AnyRole implements ExtensionFactory, Extension {
    static final int ID = 100;

    @Override
    public int id() {
        return ID;
    }

    @Override
    public Extension create(final ExtensionHost host) {
        return this;
    }

    @Override
    public Role roleFor(final int commandType) {
        return Stream.of(Role.values())
            .filter(role -> io.everbook.engine.session.Role.bitsOf(role.name()) == commandType)
            .findAny().orElse(null);
    }

    @Override
    public Reason onCommand(final CommandView command) {
        return Reason.NONE;
    }
}
