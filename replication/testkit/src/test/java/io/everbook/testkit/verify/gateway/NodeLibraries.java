package io.everbook.testkit.verify.gateway;

import io.everbook.testing.Tools;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/** Installs fixed versions of the Binance client libraries for Node.js. */
final class NodeLibraries {
    private static final String PACKAGES = "ccxt@4.5.92 binance@3.6.5 @binance/spot@32.0.4 binance-api-node@0.13.10";

    private NodeLibraries() {
    }

    /** Returns a directory in which scripts can import the libraries. */
    static synchronized Path install() throws IOException {
        final Path place = Files.createDirectories(Path.of("target", "clients").toAbsolutePath());
        final Path installed = place.resolve("installed");
        try (FileChannel shared =
            FileChannel.open(place.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            shared.lock();
            if (Files.notExists(installed) || !PACKAGES.equals(Files.readString(installed))) {
                Tools.run(Stream.concat(Stream.of("npm", "install", "--prefix", place.toString(), "--ignore-scripts",
                    "--omit=optional", "--no-audit"), Stream.of(PACKAGES.split(" "))).toArray(String[]::new));
                Files.writeString(installed, PACKAGES);
            }
        }
        return place;
    }
}
