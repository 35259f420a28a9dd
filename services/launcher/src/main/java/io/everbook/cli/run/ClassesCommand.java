package io.everbook.cli.run;

import io.everbook.api.EverbookException;
import io.everbook.api.JvmFlags;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.cli.support.SystemCommand;
import io.everbook.files.AtomicFiles;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * {@code everbook classes} writes a class data sharing (CDS) archive next to the jar, where the start scripts look for
 * it. One child process runs {@link ClassPreloader} and lists the loaded classes, and a second one dumps them.
 */
@Command(name = "classes",
    description = "Create a class data sharing (CDS) archive, so that sites and commands start faster. Run this again"
        + " after upgrading Everbook or Java.")
public final class ClassesCommand implements Callable<Integer> {
    private static final String ARCHIVE_FLAG = "-XX:SharedArchiveFile=";

    private final Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();

    @Mixin
    private Report report;

    public ClassesCommand() {
    }

    @Override
    public Integer call() {
        if (!Files.isRegularFile(jar) || !jar.toString().endsWith(".jar")) {
            throw new EverbookException("the class path is not one jar; run this command with the everbook script or"
                + " with java -jar");
        }
        final Path archive = Path.of(jar.toString().replaceFirst("jar$", "jsa"));
        if (!Files.isWritable(jar.getParent())) {
            throw new EverbookException("cannot write " + archive + "; run this command as the owner of that"
                + " directory");
        }
        try {
            write(archive);
            report.line("wrote %s; sites and commands will use it from their next start", archive);
            report.field("archive", archive.toString()).field("bytes", Files.size(archive)).end();
            return ExitCode.DONE;
        } catch (final IOException ex) {
            throw new EverbookException("cannot write " + archive + ": " + ex, ex);
        }
    }

    /** Replaces the archive by renaming, because running sites have the old file mapped. */
    private void write(final Path archive) throws IOException {
        final Path work = Files.createTempDirectory(jar.getParent(), "classes-");
        try {
            final Path list = work.resolve("list");
            final Path draft = work.resolve("draft.jsa");
            final List<String> tour = new ArrayList<>(JvmFlags.required());
            tour.addAll(List.of("-XX:DumpLoadedClassList=" + list, ClassPreloader.class.getName(), work.toString()));
            java(tour);
            java(List.of("-Xshare:dump", "-XX:SharedClassListFile=" + list, ARCHIVE_FLAG + draft));
            Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("r--r--r--"));
            AtomicFiles.rename(draft, archive);
        } finally {
            IoUtil.delete(work.toFile(), true);
        }
    }

    /** Runs a JVM with this process's flags, because the archive is valid only for the same object layout. */
    private void java(final List<String> more) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(flag -> flag.matches("-(D|X|-enable-native|-sun-misc).*") && !flag.startsWith(ARCHIVE_FLAG))
            .forEach(command::add);
        command.addAll(List.of("-cp", jar.toString()));
        command.addAll(more);
        SystemCommand.run(command.toArray(String[]::new));
    }
}
