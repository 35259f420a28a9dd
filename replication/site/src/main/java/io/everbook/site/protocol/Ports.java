package io.everbook.site.protocol;

import io.everbook.engine.OutageView;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.PromotionBlocker;
import io.everbook.site.generation.SafeMarkCommand;

import java.util.List;

/** Everything outside the state machine. All calls come from the thread that polls {@link SiteProtocol}. */
public record Ports(Clock clock, Disk disk, Journal journal, Log log, Lists lists, Observer observer) {
    /** When a member may ask for votes. */
    public enum Candidacy {
        IN_TURN, LAST, NEVER
    }

    /**
     * The site's clocks. Each is given as its difference from the monotonic clock that drives the state machine, so a
     * reading does not age. No timeout depends on them.
     */
    public interface Clock {
        /** The machine's clock. */
        long wallOffsetNs();

        /** The clock that stamps the log. It does not follow the steps of the machine's clock. */
        long logOffsetNs();

        /** Makes the log's clock follow the machine's clock plus a correction, either slowly or at once. */
        void correct(long byNs, boolean jumps);
    }

    /** The site's directory. Every change is atomic, and synced when the call returns. */
    public interface Disk {
        /** The content of a small file, or an empty string if it does not exist. */
        String read(String name);

        /** Replaces a small file. An empty text deletes it. */
        void write(String name, String text);

        /** Whether the machine went down while the site had unsynced entries in its log. */
        boolean hasLostUnsyncedLog();

        /** Whether the directory is a copy of the one that the site last ran in. */
        boolean isCopy();

        /** Makes this directory the original, so that every earlier copy can be recognised. */
        void claim();

        /** Whether the directory has a consensus log of the current generation. */
        boolean hasLog();

        /** The generation that the log's files belong to, or 0 if they are missing. */
        int logGeneration();

        /** Moves the log of any earlier generation aside. */
        void useLogOf(int generation);
    }

    /** The site's committed records, and the feed that copies them from another site. */
    public interface Journal {
        /** The last record. */
        JournalEnd end();

        /** The checksum of a record before the last one, or 0 if it is deleted or cannot be read. */
        long checksum(long sequence);

        /** Returns when every record is on the disk. */
        void sync();

        /** Starts a sync in the background, unless one is running. */
        void startSync();

        /** The last sequence that a background sync has covered. */
        long synced();

        /** Brings the engine to the journal's end, and accepts records from feeds up to a sequence. */
        void startCopying(long limit);

        /** Replaces the feed by a new one from that site, or by none. */
        Beacon.Want openFeed(int source);

        /** Why the feed has ended. */
        FeedRefusal refusal();

        /** Starts an empty journal from the newest snapshot of that site. */
        void copySnapshot(int source);

        /** Accepts no more records from feeds. */
        void stopCopying();

        /** Where every session stands. Available only while copying. */
        List<OutageView.SessionEnd> sessions();

        /** What in the records themselves prevents a promotion. */
        PromotionBlocker obstacle();
    }

    /** The consensus log of the current generation. It has to give Raft's guarantees and nothing more. */
    public interface Log {
        /** Opens the stored log without voting. */
        void open();

        /** An upper bound for the end of the open log. It is exact while the site knows no leader. */
        LogPosition end();

        /**
         * Whether a majority of the members has been found to have a compatible configuration. An empty log that cannot
         * catch up by replay first runs {@code beforeSeeding}, and then copies the leader's log.
         */
        boolean isCompatible(Runnable beforeSeeding);

        /** Syncs the records that precede the log, and then takes part in elections and replication. */
        void vote();

        /** Does the same as {@link #open} and {@link #vote} for an empty log, as fast as possible. */
        void found();

        /** Leaves the log. No record is applied from it after the call returns. */
        void close();

        /** The leader that this site is or follows, or {@link Beacon#NONE} during an election. */
        int leader();

        /** Whether the site has held everything that the leader had, at some time since it began to vote. */
        boolean isCaughtUp();

        /** The position up to which this site holds the log and knows it to be committed. */
        LogPosition committed();

        /** Sets when this site may ask for votes. */
        void stand(Candidacy candidacy);

        /** Sends a decree to the leader, repeatedly while it is called with the same one. Null ends that. */
        void propose(ControlCommand decree, boolean isLeaderKnown);

        /** Submits a mark to the log once. It may be lost. */
        void mark(SafeMarkCommand mark);
    }

    /** The lists of sites, with their names and addresses. */
    public interface Lists {
        /** The list in force. */
        SiteIds current();

        /** Lists that other sites or an operator have sent recently, and the configured one. */
        List<SiteIds> offered();

        /** Stores one of the offered lists durably and puts it in force. */
        void adopt(SiteIds list);

        /** Puts the next list in force, which adds those known sites to the present one. */
        void relist(List<Integer> sites);

        /** Whether the site's addresses are known, from the list in force or an earlier one. */
        boolean knows(int site);

        /** The site's name, for messages. */
        String name(int site);
    }

    /** Receives what the site reports about itself. */
    public interface Observer {
        /** The site has changed its state. */
        void onTransition(SiteProtocol.State from, SiteProtocol.State to, String reason);

        /** Something has happened that belongs in the site's output. */
        void onEvent(String text);

        /** What a member waits for, or an empty string. An outage is a wait that an operator may override. */
        void onWaiting(String what, boolean isOutage);

        /** The description of a fork, or an empty string when it has ended. */
        void onFork(String description);

        /** The progress of a site that copies records. {@code furthest} is the peer with the most records, or null. */
        void onCopying(int source, Beacon furthest, boolean isCaughtUp, String notReady);
    }
}
