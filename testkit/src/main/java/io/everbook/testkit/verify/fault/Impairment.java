package io.everbook.testkit.verify.fault;

import io.everbook.testkit.process.SiteProcess;

import java.util.List;
import java.util.stream.Stream;

/** The failure of one part of a site. The matrix and the random runs both draw from {@link #all()}. */
public interface Impairment {
    /** {@return every blocked class of traffic in each direction, every stalled disk and every stalled thread} */
    static List<Impairment> all() {
        return Stream.<Impairment>concat(
            Stream.of(Traffic.values()).flatMap(traffic -> Stream.of(traffic.inbound(), traffic.outbound())),
            Stream.concat(Stream.of(StalledDisk.values()), Stream.of(StalledThread.values()))).toList();
    }

    /** {@return the lower-case name in reports and on the command line} */
    String label();

    /** {@return the kind of fault that it belongs to} */
    FaultKind kind();

    /**
     * Impairs a site.
     *
     * @return the action that repairs the site.
     */
    Runnable impose(FaultTargets targets, SiteProcess site);
}
