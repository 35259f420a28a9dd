package io.everbook.console;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.everbook.api.EverbookException;
import io.everbook.journal.RegisteredReaders;
import io.everbook.site.SiteConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

import java.io.File;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/** Metrics that are read from the files of local sites, and are therefore available while those sites are stopped. */
final class MachineMetrics {
    private static final List<SystemCounterDescriptor> OF_AERON = List.of(
        SystemCounterDescriptor.BYTES_SENT, SystemCounterDescriptor.BYTES_RECEIVED, SystemCounterDescriptor.ERRORS,
        SystemCounterDescriptor.SENDER_FLOW_CONTROL_LIMITS, SystemCounterDescriptor.FLOW_CONTROL_OVER_RUNS,
        SystemCounterDescriptor.UNBLOCKED_PUBLICATIONS, SystemCounterDescriptor.CLIENT_TIMEOUTS);

    private final PrometheusRegistry registry;
    private final List<SiteConfig> sites;

    MachineMetrics(final PrometheusRegistry registry, final List<SiteConfig> sites) {
        this.registry = registry;
        this.sites = sites;
    }

    void register() {
        disk("disk_free_bytes", "Space available to the site on its disk.", File::getUsableSpace);
        disk("disk_size_bytes", "Total size of the site's disk.", File::getTotalSpace);
        disk("journal_files", "Number of files in the site's journal.", directory -> Objects.requireNonNullElse(
            new File(directory, "journal").list((in, name) -> name.endsWith(".cq4")), new String[0]).length);
        disk("halted_differing", "1 if the site has halted because it diverged from the other sites.",
            directory -> new File(directory, "differs").exists() ? 1 : 0);
        new MetricFamily(registry, "site", "reader").add("reader_records_total", "Records that the reader has"
            + " processed.",
            to -> sites.forEach(site -> readers(site).forEach(at -> to.add(at.sequence(), site.name(), at.name()))));
        for (final SystemCounterDescriptor counter : OF_AERON) {
            new MetricFamily(registry, "site").add("aeron_" + counter.name().toLowerCase(Locale.ROOT) + "_total",
                "The media driver's counter " + counter + ".",
                to -> sites.forEach(site -> read(site, counter).ifPresent(value -> to.add(value, site.name()))));
        }
    }

    private void disk(final String name, final String help, final ToLongFunction<File> value) {
        new MetricFamily(registry, "site").add(name, help, to -> sites.stream()
            .filter(site -> Files.isDirectory(site.directory()))
            .forEach(site -> to.add(value.applyAsLong(site.directory().toFile()), site.name())));
    }

    /** Ignores read errors, so that a failing disk does not fail the whole scrape. */
    private static List<RegisteredReaders.Position> readers(final SiteConfig site) {
        try {
            return RegisteredReaders.positions(site.directory().resolve("journal"));
        } catch (final EverbookException ex) {
            return List.of();
        }
    }

    /** Maps the file on every call, because a restart replaces it. Empty if it is missing or incomplete. */
    private static OptionalLong read(final SiteConfig site, final SystemCounterDescriptor counter) {
        try (FileChannel file = FileChannel.open(Path.of(site.aeronDirectory(), CncFileDescriptor.CNC_FILE))) {
            final MappedByteBuffer cnc = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
            try {
                return read(cnc, counter);
            } finally {
                IoUtil.unmap(cnc);
            }
        } catch (final IOException ex) {
            return OptionalLong.empty();
        }
    }

    private static OptionalLong read(final MappedByteBuffer cnc, final SystemCounterDescriptor counter) {
        if (cnc.capacity() <= CncFileDescriptor.END_OF_METADATA_OFFSET) {
            return OptionalLong.empty();
        }
        final UnsafeBuffer layout = CncFileDescriptor.createMetaDataBuffer(cnc);
        return layout.getIntVolatile(CncFileDescriptor.cncVersionOffset(0)) == 0 ? OptionalLong.empty()
            : OptionalLong.of(CncFileDescriptor.createCountersValuesBuffer(cnc, layout)
                .getLongVolatile(CountersReader.counterOffset(counter.id())));
    }
}
