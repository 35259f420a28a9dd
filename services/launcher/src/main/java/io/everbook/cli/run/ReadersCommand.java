package io.everbook.cli.run;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.JavaRuntime;
import io.everbook.cli.support.Report;
import io.everbook.logging.Log;
import io.everbook.publish.Readers;
import io.everbook.publish.ReadersConfig;
import io.everbook.site.ReaderKind;
import io.everbook.site.SiteConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;

/** {@code everbook readers} runs a site's journal readers in a separate process. */
@Command(
    name = "readers",
    description = "Run a site's journal readers (outcomes, market data and drop copy) in a separate process on the"
        + " site's host.")
public final class ReadersCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Configuration file of the site.")
    private Path config;

    @Option(names = "--only", paramLabel = "LIST", defaultValue = "outcomes,market-data,drop-copy",
        description = "Readers to run, separated by commas: outcomes, market-data, drop-copy (default: all).")
    private String kinds;

    @Mixin
    private Report report;

    public ReadersCommand() {
    }

    @Override
    public Integer call() throws InterruptedException {
        final Set<ReaderKind> chosen = ReaderKind.parseAll(kinds);
        if (!JavaRuntime.hasCompiler() && chosen.remove(ReaderKind.OUTCOMES)) {
            leaveOutOutcomes(chosen.isEmpty());
        }
        final CountDownLatch ended = new CountDownLatch(1);
        final Readers readers = launch(SiteConfig.load(config), chosen);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            readers.close();
            ended.countDown();
        }, "readers-close"));
        report.line("READERS %s of %s", chosen, config);
        ended.await();
        report.field("readers", chosen.toString()).end();
        return ExitCode.DONE;
    }

    private static void leaveOutOutcomes(final boolean areAlone) {
        final String why = JavaRuntime.NO_COMPILER + "; " + JavaRuntime.FIX;
        if (areAlone) {
            throw new EverbookException(why);
        }
        Log.of(Readers.class).warn(why);
    }

    /**
     * Starts readers that report their failures on standard error.
     *
     * @param site the site whose journal they read.
     */
    public static Readers launch(final SiteConfig site, final Set<ReaderKind> kinds) {
        return Readers.launch(ReadersConfig.of(site, kinds).messages(Log.of(Readers.class)::warn).conclude());
    }
}
