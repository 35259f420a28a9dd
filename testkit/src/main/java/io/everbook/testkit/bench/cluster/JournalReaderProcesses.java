package io.everbook.testkit.bench.cluster;

import io.everbook.testkit.bench.support.JournalFollower;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;
import org.agrona.CloseHelper;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Runs one journal reader process for each site. */
final class JournalReaderProcesses implements AutoCloseable {
    private static final long START_MS = 30_000;
    private static final long CATCH_UP_MS = 30_000;
    private final Map<String, Long> read = new ConcurrentHashMap<>();
    private final List<ChildProcess> processes = new ArrayList<>();
    private final List<SiteProcess> sites;

    /** Starts the readers. */
    JournalReaderProcesses(final List<SiteProcess> sites, final Workspace workspace) {
        this.sites = sites;
        for (final SiteProcess site : sites) {
            final String name = site.name() + "-reader";
            processes.add(ChildProcess.start(name, new JavaCommand().flag("-Xmx64m").flag("-XX:+UseSerialGC")
                .of(JournalFollower.class.getName(), workspace.journal(site.name()).toString()), workspace.logs(),
                line -> read.put(site.name(), Long.parseLong(line.substring(line.indexOf('=') + 1)))));
        }
    }

    /** Waits until the readers have opened their journals. */
    void awaitStarted() {
        Waiting.until(() -> read.size() == sites.size(), START_MS, () -> "the readers of the journals to start");
    }

    /** Waits until each reader has reached the sequence that its site reports. */
    void awaitCaughtUp() {
        Waiting.until(() -> {
            sites.forEach(SiteProcess::askState);
            processes.forEach(process -> process.writeLine(""));
            return sites.stream().allMatch(site -> read.get(site.name()) >= site.state().sequence());
        }, CATCH_UP_MS, () -> "the readers to reach the ends of the journals: " + read);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(processes);
    }
}
