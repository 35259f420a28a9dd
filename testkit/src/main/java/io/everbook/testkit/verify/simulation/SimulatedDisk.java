package io.everbook.testkit.verify.simulation;

import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.Ports;
import io.everbook.site.protocol.SiteIds;

import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** A site's directory. Small files are synced at once; the log and the journal only when the site asks for it. */
final class SimulatedDisk implements Ports.Disk {
    final Set<Integer> knownSites = new TreeSet<>();
    SiteIds list;
    int seededGeneration;
    Chain<StoredRecord> journal = StoredRecord.EMPTY_JOURNAL;
    int journalSynced;
    /** Retention has deleted the records up to here. The chain keeps them in place of a snapshot. */
    int deleted;
    Chain<LogEntry> log = LogEntry.EMPTY_LOG;
    int term;
    int votedFor = Beacon.NONE;
    Obligations obligations = new Obligations();

    private final Map<String, String> files = new TreeMap<>();
    private final SimulatedMachine machine;
    private int logGeneration;
    private boolean isLogOpen;
    private boolean hasLostUnsyncedLog;
    private boolean isCopy;

    SimulatedDisk(final SimulatedMachine machine) {
        this.machine = machine;
    }

    /** A backup of the stopped site. */
    SimulatedDisk copy() {
        final SimulatedDisk copy = new SimulatedDisk(machine);
        copy.knownSites.addAll(knownSites);
        copy.files.putAll(files);
        copy.list = list;
        copy.seededGeneration = seededGeneration;
        copy.journal = journal;
        copy.journalSynced = journal.length;
        copy.deleted = deleted;
        copy.log = log;
        copy.term = term;
        copy.votedFor = votedFor;
        copy.logGeneration = logGeneration;
        copy.hasLostUnsyncedLog = hasLostUnsyncedLog;
        copy.obligations = obligations.copy();
        copy.isCopy = true;
        return copy;
    }

    /** A restored snapshot of the volume, whose files do not reveal that. */
    SimulatedDisk volume() {
        final SimulatedDisk copy = copy();
        copy.isCopy = false;
        copy.obligations.hasGoneBack = true;
        return copy;
    }

    void loseLog() {
        logGeneration = 0;
        log = LogEntry.EMPTY_LOG;
        term = 0;
        votedFor = Beacon.NONE;
    }

    /** The file that names the log's generation may survive, if the journal reveals the loss. */
    void loseLog(final boolean keepsGeneration) {
        final int kept = keepsGeneration && journal.last.end().generation() == logGeneration ? logGeneration : 0;
        loseLog();
        logGeneration = kept;
    }

    /** Makes the directory count as a copy, or as the original. */
    void isCopy(final boolean is) {
        isCopy = is;
    }

    void put(final String name, final String text) {
        files.put(name, text.strip());
    }

    void onVoting() {
        isLogOpen = true;
        hasLostUnsyncedLog = false;
    }

    void onCleanStop() {
        journalSynced = journal.length;
        isLogOpen = false;
    }

    /** The journal and the log lose their ends independently of each other. */
    void cutPower(final SplittableRandom random, final boolean syncsLog) {
        journal = journal.prefix(Math.max(journalSynced, journal.length - random.nextInt(20)));
        journal = journal.length < SimulatedService.FIRST_RECORDS ? StoredRecord.EMPTY_JOURNAL : journal;
        journalSynced = journal.length;
        if (isLogOpen && !syncsLog) {
            log = log.prefix(Math.max(0, log.length - random.nextInt(20)));
            term = log.last.term;
            votedFor = Beacon.NONE;
            hasLostUnsyncedLog = true;
        }
    }

    @Override
    public String read(final String name) {
        return files.getOrDefault(name, "");
    }

    @Override
    public void write(final String name, final String text) {
        machine.crashPoint();
        if (machine.process != null) {
            machine.process.beforeWrite(name, text);
        }
        put(name, text);
        if (name.startsWith("promotion-")) {
            machine.world.money.marks.onReport(machine.process, text);
        }
    }

    @Override
    public boolean hasLostUnsyncedLog() {
        return hasLostUnsyncedLog;
    }

    @Override
    public boolean isCopy() {
        return isCopy;
    }

    @Override
    public void claim() {
        machine.crashPoint();
        isCopy = false;
    }

    @Override
    public boolean hasLog() {
        return term > 0;
    }

    @Override
    public int logGeneration() {
        return logGeneration;
    }

    @Override
    public void useLogOf(final int generation) {
        machine.crashPoint();
        if (generation < logGeneration) {
            throw new IllegalStateException("generation " + generation + " is older than the log's, " + logGeneration);
        }
        if (generation > logGeneration) {
            loseLog();
            logGeneration = generation;
            isLogOpen = false;
            hasLostUnsyncedLog = false;
        }
    }
}
