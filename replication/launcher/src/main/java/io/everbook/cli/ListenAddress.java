package io.everbook.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads where a command is to listen: a port, which is then loopback's, or an address and a port. */
final class ListenAddress implements ITypeConverter<InetSocketAddress> {
    private static final Pattern FORM =
        Pattern.compile("(?:(\\d{1,3}(?:\\.\\d{1,3}){3}|\\[[0-9a-fA-F:]+]):)?(\\d{1,5})");
    private static final int PORT_MAX = 65_535;

    @Override
    public InetSocketAddress convert(final String text) {
        final Matcher form = FORM.matcher(text);
        if (form.matches() && Integer.parseInt(form.group(2)) <= PORT_MAX) {
            final InetSocketAddress address = new InetSocketAddress(
                Objects.requireNonNullElse(form.group(1), "127.0.0.1"), Integer.parseInt(form.group(2)));
            if (!address.isUnresolved()) {
                return address;
            }
        }
        throw new TypeConversionException("'" + text + "' is neither a port nor IP:PORT");
    }
}
