package io.everbook.cli.support;

import io.everbook.site.IpEndpoint;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.net.InetSocketAddress;

/** Parses a listen address of the form {@code [IP:]PORT}. The default IP address is loopback. */
public final class ListenAddress implements ITypeConverter<InetSocketAddress> {
    /** Creates an instance for the command-line parser. */
    public ListenAddress() {
    }

    @Override
    public InetSocketAddress convert(final String text) {
        final String endpoint = text.contains(":") ? text : "127.0.0.1:" + text;
        if (!IpEndpoint.isEndpoint(endpoint)) {
            throw new TypeConversionException("'" + text + "' is neither a port nor IP:PORT");
        }
        return IpEndpoint.address(endpoint);
    }
}
