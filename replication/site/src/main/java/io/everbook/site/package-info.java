/**
 * A site on Aeron Cluster. {@link io.everbook.site.Site} starts one, {@link io.everbook.site.SiteConfig} says
 * how, and {@code SiteService} is the exchange that Aeron's log runs.
 *
 * <p>Where to look, the first name of each line being the door:
 * <ul>
 * <li>settings: {@code SiteConfig}, read by {@code SiteProperties} and compared by {@code Agreement};
 * {@code SiteMember}, {@code SiteTimers}, {@code Participants}, {@code ClusterSecret}
 * <li>what it does: {@code Duties}, as a member {@code Membership}, as a standby {@code Following} and {@code Replica},
 * fed by {@link io.everbook.site.courier}
 * <li>who votes next: {@code OrderDoor}, {@code OrderDesk}, {@code Takeover}, {@code Entitlement}, {@code ColdStart},
 * all by {@link io.everbook.site.generation}
 * <li>the exchange: {@code SiteService}, {@code SiteRecords}, {@code EgressPublisher}, {@code DueTimer},
 * {@code Quarantine}
 * <li>who comes in: {@code ParticipantAuthenticator}, {@code InquiryDoor}, {@code Bouncer}, {@code KeyFileAgent}, all
 * by {@link io.everbook.site.access}; how many: {@code ConsensusLimit}
 * <li>what a site stands on: {@code SiteGround}, {@code SiteContexts}, {@code SiteDriver}, {@code SiteDirectory}; how
 * its threads sleep: {@code Alarm}; how it warms up: {@code DryRun}
 * <li>the log and its snapshots: {@code LogSnapshots}, {@code LogPurge}, {@code LogRecording}, {@code ServiceSnapshot}
 * <li>elections: {@code ElectionClock}, {@code Patience}, {@code Nomination}, {@code Canvass}, {@code TermGuard},
 * {@code TimerFit}
 * <li>peers: {@code SiteWatch}, {@code StatusInquiry}, {@code SiteReports}, {@code DivergenceWatch}, {@code ClockSkew};
 * what a site answers: {@code InquiryAgent} with its jobs
 * <li>moves of the leadership: {@code Switchover} from outside, {@code LeaderMover} within; why a leader hands over:
 * {@code GrayWatch}, {@code ClientWatch}, {@code StalledRecording}
 * <li>coming back: {@code SiteSeed}, {@code LogSeed}, {@code MissingRecords}, {@code PeerCopy}, {@code DrawLevel},
 * {@code ArchiveTail}, {@code RecordingLogTail}, {@code SiteRepair}
 * </ul>
 * What comes from outside is measured in {@link io.everbook.site.guard} before anything reads it.
 */
package io.everbook.site;
