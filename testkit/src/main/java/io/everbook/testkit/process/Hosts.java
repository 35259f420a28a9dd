package io.everbook.testkit.process;

import java.util.List;

/** The hosts on which a run starts its processes. Each host has a network address and can run commands. */
public interface Hosts {
    /** This machine's loopback address for every host. */
    Hosts LOOPBACK = new Hosts() {
        @Override
        public String address(final String host) {
            return "127.0.0.1";
        }

        @Override
        public String attackerAddress(final String host) {
            return "127.0.0.9";
        }

        @Override
        public List<String> inside(final String host, final List<String> command) {
            return command;
        }
    };

    /**
     * The address of a host.
     *
     * @return an IP address.
     */
    String address(String host);

    /**
     * Returns a second address of the host, if it has one, for traffic that must not appear to come from the run's
     * sites or clients.
     *
     * @return an IP address.
     */
    default String attackerAddress(final String host) {
        return address(host);
    }

    /**
     * {@return a command line that runs a command on a host without changing its process id}
     *
     * @param command and its arguments.
     */
    List<String> inside(String host, List<String> command);
}
