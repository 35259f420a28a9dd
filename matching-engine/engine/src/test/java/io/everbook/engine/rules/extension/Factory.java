package io.everbook.engine.rules.extension;

import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;

import java.util.function.Function;

/** An extension factory made of a lambda. */
record Factory(int id, Function<ExtensionHost, Extension> code) implements ExtensionFactory {
    @Override
    public Extension create(final ExtensionHost host) {
        return code.apply(host);
    }
}
