package io.everbook.gateway;

import io.everbook.api.EverbookException;
import io.everbook.api.JvmFlags;
import io.everbook.api.internal.Libraries;

import java.util.List;
import java.util.function.Predicate;

/** Checks the libraries that the application's build has selected, before a class that needs them is linked. */
final class GatewayLibraries {
    private GatewayLibraries() {
    }

    static void require() {
        JvmFlags.require();
        require(className -> Libraries.moduleOf(className, GatewayLibraries.class).isPresent());
    }

    static void require(final Predicate<String> isPresent) {
        for (final String needed : List.of("io.netty.handler.codec.http.HttpServerCodec", "com.google.gson.Gson")) {
            if (!isPresent.test(needed)) {
                throw new EverbookException(EverbookException.Category.FATAL, "the gateway cannot load " + needed
                    + ". Keep all dependencies of everbook-gateway, and on the module path start the JVM with "
                    + JvmFlags.ADD_MODULES);
            }
        }
        if (!isPresent.test("io.netty.channel.ManualIoEventLoop")) {
            throw new EverbookException(EverbookException.Category.FATAL, "the gateway needs Netty 4.2, but the build"
                + " has selected an older version, as Spring Boot 3 does. Import io.everbook:everbook-bom (type pom,"
                + " scope import) as the first entry of the application's dependencyManagement");
        }
    }
}
