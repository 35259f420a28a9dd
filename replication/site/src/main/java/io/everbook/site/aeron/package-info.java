/**
 * How a site adjusts Aeron, and what it assumes about Aeron beyond its documented API.
 * {@link io.everbook.site.aeron.AeronRelease} refuses any other release at start. Only this package names Aeron's
 * private members, parses its texts or uses reflection. Its sub-packages make the adjustments:
 * <ul>
 * <li>{@code consensus}: the election and commit rules. {@code ElectionSupervisor} runs them.
 * <li>{@code log}: the recording, snapshots, purging and repair of the Raft log.
 * <li>{@code driver}: the media driver's senders, receivers, timeouts and name resolution.
 * <li>{@code validation}: the checks of untrusted packets.
 * <li>{@code loss}: the repair of packet loss on long links.
 * <li>{@code idle}: how Aeron's threads sleep and wake each other.
 * </ul>
 *
 * <p>To upgrade Aeron, change {@code AeronRelease.SUPPORTED} and the pom, and run the tests named below. They use the
 * real library. If a schedule of {@code CommitContractTest} fails only without guards, Aeron has fixed that fault.
 *
 * <h2>Private members and texts</h2>
 * <ul>
 * <li>The members in {@code AeronField} and {@code AeronMethod}, and the error texts in {@code AeronTexts}, exist:
 *     {@code AeronClassesContractTest}.
 * <li>Labels, aliases and segment names have the form in {@code AeronTexts}: {@code ModuleContractTest}.
 * <li>A failed send is reported with its address: {@code SiteSenderTest}.
 * <li>A session's description ends with its source: {@code ForeignConnectionTest}.
 * </ul>
 *
 * <h2>Consensus module</h2>
 * <ul>
 * <li>It reads its clock before each duty cycle and after each member's report, which is when the guards run. Without
 *     them it counts logs of any term toward a commit, applies a commit position of any term, and follows an older
 *     leader after a vote: {@code CommitContractTest}, {@code OlderTermTest}.
 * <li>It reports a log in a new term before it has stored that term, ends a copy only after a commit, and ranks a log
 *     by a term that it keeps in memory: {@code CommitContractTest}.
 * <li>An exception from a message handler restarts the election, and a leader steps down if its followers' timestamps
 *     are old or it receives a commit position of a newer term: {@code CommitContractTest}.
 * <li>It skips a member without a publication, ends a ballot at one refusal, and stores the term of every ballot:
 *     {@code StepAsideContractTest}.
 * <li>It truncates the log whenever a leader's announcement says so: {@code LateTermTest}.
 * <li>It rereads the election timeout, and numbers the states without a leader first: {@code ModuleContractTest}.
 * <li>It rereads the appointed leader: {@code SwitchoverTest}.
 * <li>Sessions can be connected after the election: {@code ManyClientsTest}.
 * <li>It rereads its copy of the session limit: {@code LimitsCommandTest}.
 * </ul>
 *
 * <h2>Media driver</h2>
 * <ul>
 * <li>It creates an image while it handles the setup frame, asks unknown senders for one, and ignores packets more than
 *     half a term ahead: {@code ImageContractTest}.
 * <li>It repeats setup frames by its configured clock, and reads an image's timeout after it has created the congestion
 *     control: {@code DriverTimingContractTest}. It has no timeout that is left unscaled: {@code AcceleratedClockTest}.
 * <li>A catch-up and the live log share one image: {@code CatchupEndpointTest}.
 * <li>A sender answers NAKs for any gaps and round-trip measurements, and a receiver accepts more than its own window:
 *     {@code LongLinkTest}.
 * <li>Its thread may poll the sockets between duty cycles: {@code SocketSleeperTest}.
 * <li>Subscriptions with the same tag share their ports: {@code LogPortsTest}.
 * <li>Its directory has two sub-directories and a heartbeat in {@code cnc.dat}: {@code DriverDirectoryTest}.
 * </ul>
 *
 * <h2>To check in Aeron's source</h2>
 * These affect availability only, and their tests use a stand-in for Aeron.
 * <ul>
 * <li>The waits for a leader's log call the idle strategies ({@code JoinGuard}).
 * <li>A catch-up ends when the follower reports the leader's position ({@code CatchupCompletion}).
 * <li>A slow-tick deadline of 0 makes the next duty cycle poll the Aeron client ({@code ElectionSupervisor}).
 * </ul>
 */
package io.everbook.site.aeron;
