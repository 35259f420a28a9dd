package io.everbook.engine.gate;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.api.internal.Feature;
import io.everbook.engine.access.Access;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.engine.access.Keys;
import io.everbook.engine.access.MasterKeys;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.Templates;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.session.Connections;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.DueTimes;
import io.everbook.protocol.DefineKeyDecoder;
import io.everbook.protocol.ExplainDecoder;
import io.everbook.protocol.LogOutParticipantDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RecoverKeyDecoder;
import io.everbook.protocol.RequireApprovalDecoder;
import io.everbook.protocol.RevokeKeyDecoder;
import io.everbook.protocol.SetQuotaDecoder;

import java.util.List;

/**
 * Handles access control commands: keys, forced logouts, quotas and dual-control settings. Each handler publishes the
 * response to an accepted command, or returns a reject reason and changes nothing.
 */
public final class KeyCommands {
    private static final int OPERATOR_RIGHTS = KeyRight.bits(KeyRight.RISK, KeyRight.MARKET_OPS, KeyRight.SYSTEM);

    private final EngineState state;
    private final Access access;
    private final Keys keys;
    private final Connections connections;
    private final MasterKeys masters;
    private final AbsentSessions absent;
    private final Enrolment enrolment;
    private final AccessPublisher publisher;
    private final DefineKeyDecoder define = new DefineKeyDecoder();
    private final RecoverKeyDecoder recover = new RecoverKeyDecoder();
    private final RevokeKeyDecoder revoke = new RevokeKeyDecoder();
    private final LogOutParticipantDecoder logOut = new LogOutParticipantDecoder();
    private final SetQuotaDecoder quota = new SetQuotaDecoder();
    private final RequireApprovalDecoder approval = new RequireApprovalDecoder();

    public KeyCommands(
        final EngineState state, final AbsentSessions absent, final Enrolment enrolment,
        final AccessPublisher publisher) {
        this.state = state;
        this.access = state.access();
        this.keys = access.keys();
        this.connections = state.connections();
        this.masters = new MasterKeys(access, state.sessions());
        this.absent = absent;
        this.enrolment = enrolment;
        this.publisher = publisher;
    }

    /** Adds a key, in place of one of the same name. */
    public Reason define(final IncomingCommand command) {
        define.wrap(command.buffer(), command.bodyOffset(), DefineKeyDecoder.BLOCK_LENGTH, command.version());
        final ParticipantKey key = KeyCommandParser.read(keys.nextId(), define, state.has(Feature.SERVICE_ROLES));
        if (command.session().hasAnyOf(Role.ENROL)) {
            return enrol(command, key);
        }
        final ParticipantKey old = keys.find(key.participant(), key.name());
        final Reason reason = keyFault(key, old);
        if (reason != Reason.NONE) {
            return reason;
        }
        if (old != null) {
            if (isSenders(old, command) || !masters.mayGo(old, key)) {
                return Reason.WOULD_LOCK_OUT;
            }
            end(old, key);
        }
        return add(command, key);
    }

    private Reason enrol(final IncomingCommand command, final ParticipantKey key) {
        final Reason reason = isValid(key) ? enrolment.fault(key) : Reason.INVALID_FIELD;
        if (reason != Reason.NONE) {
            return reason;
        }
        if (!access.isCustomer(key.participant())) {
            enrolment.create(command, key.participant());
        }
        return add(command, key);
    }

    private Reason add(final IncomingCommand command, final ParticipantKey key) {
        keys.add(key);
        state.timers().set(Timer.KEY.of(key.id()), key.expireTimeNs() == 0 ? DueTimes.NEVER : key.expireTimeNs());
        return changed(command);
    }

    /**
     * Counts a member's approval of a new operator key, and adds the key once a majority agrees. The sites have checked
     * where the command came from. There is no event: a repeat is refused with ALREADY_DEFINED if the key is in force.
     */
    public Reason recover(final IncomingCommand command) {
        if (!state.areKeysState()) {
            return Reason.NOT_AUTHORISED;
        }
        recover.wrap(command.buffer(), command.bodyOffset(), RecoverKeyDecoder.BLOCK_LENGTH, command.version());
        final ParticipantKey key = recoveredKey(keys.nextId());
        final ParticipantKey old = keys.find(key.participant(), key.name());
        if (old != null && old.equals(recoveredKey(old.id()))) {
            return Reason.ALREADY_DEFINED;
        }
        final Reason reason = keyFault(key, old);
        if (reason != Reason.NONE) {
            return reason == Reason.ALREADY_DEFINED ? Reason.INVALID_COMBINATION : reason;
        }
        final int approvals = access.recovery().approve(recover.member(), key.name(), key.proof(), state.timeNs());
        if (approvals <= recover.members() / 2) {
            return Reason.AWAITS_APPROVAL;
        }
        access.recovery().clear();
        if (old != null) {
            end(old, key);
        }
        keys.add(key);
        access.changed();
        return Reason.NONE;
    }

    private ParticipantKey recoveredKey(final int id) {
        return new ParticipantKey(
            id, Operator.PARTICIPANT, recover.name(), recover.proof(), OPERATOR_RIGHTS, List.of(), "", 0);
    }

    private boolean isValid(final ParticipantKey key) {
        return KeyCommandParser.isRight(key) && !key.isExpired(state.timeNs())
            && !(state.has(Feature.SMALL_ORDER_KEY_CHECK) && KeyCommandParser.hasSmallOrder(key.proof()))
            && (!key.has(KeyRight.JOURNAL) || state.has(Feature.JOURNAL_RIGHT))
            && (!KeyCommandParser.isHmac(key) || state.has(Feature.RETAIL_CUSTOMERS));
    }

    private Reason keyFault(final ParticipantKey key, final ParticipantKey old) {
        if (!isValid(key)) {
            return Reason.INVALID_FIELD;
        }
        if (!state.participants().contains(key.participant())) {
            return Reason.UNKNOWN_PARTICIPANT;
        }
        if (access.isCustomer(key.participant()) && !KeyCommandParser.hasCustomerRights(key)) {
            return Reason.INVALID_COMBINATION;
        }
        final ParticipantKey sameProof = keys.withProof(key.proof());
        if (sameProof != null && sameProof != old) {
            return Reason.ALREADY_DEFINED;
        }
        final int others = keys.count(key.participant(), other -> other != old);
        return others < Keys.PER_PARTICIPANT ? sessionsFault(key) : Reason.TOO_MANY;
    }

    private Reason sessionsFault(final ParticipantKey key) {
        for (final int id : key.sessions()) {
            final Session session = state.sessions().find(id);
            if (session == null) {
                return Reason.UNKNOWN_SESSION;
            }
            if (!key.opens(id, session.participant(), session.roles())) {
                return Reason.INVALID_COMBINATION;
            }
        }
        return Reason.NONE;
    }

    /** Revokes a key, or the credentials that the sites' configurations hold for a participant. */
    public Reason revoke(final IncomingCommand command) {
        revoke.wrap(command.buffer(), command.bodyOffset(), RevokeKeyDecoder.BLOCK_LENGTH, command.version());
        if (!state.participants().contains(revoke.participant())) {
            return Reason.UNKNOWN_PARTICIPANT;
        }
        if (command.session().hasAnyOf(Role.ENROL) && !access.isCustomer(revoke.participant())) {
            return Reason.NOT_AUTHORISED;
        }
        final ParticipantKey key = find(revoke.participant(), revoke.name());
        if (key == null) {
            return Reason.UNKNOWN_KEY;
        }
        if (isSenders(key, command) || !masters.mayGo(key, null)) {
            return Reason.WOULD_LOCK_OUT;
        }
        end(key, null);
        return changed(command);
    }

    private ParticipantKey find(final int participant, final String name) {
        return ParticipantKey.CONFIGURED.equalsIgnoreCase(name) && !access.isConfiguredRevoked(participant)
            ? ParticipantKey.configured(participant) : keys.find(participant, name);
    }

    /**
     * The sender's own key is protected: the response could not be delivered, and requiring another key proves that a
     * working one remains.
     */
    private boolean isSenders(final ParticipantKey key, final IncomingCommand command) {
        return connections.keyOf(command.connection()) == key.id()
            && connections.isOpenAs(command.connection(), key.participant());
    }

    private void end(final ParticipantKey key, final ParticipantKey successor) {
        if (key.id() == 0) {
            access.revokeConfigured(key.participant());
            absent.dismissKey(key.participant(), 0);
        } else {
            absent.keyEnded(key.id());
            keys.remove(key);
            if (state.has(Feature.REVOKED_KEYS) && !access.isCustomer(key.participant())
                && (successor == null || !successor.proof().equals(key.proof()))) {
                access.revoked().add(key.proof());
            }
        }
    }

    /** Closes a participant's connections, except that of the sender. */
    public Reason logOut(final IncomingCommand command) {
        logOut.wrap(command.buffer(), command.bodyOffset(), LogOutParticipantDecoder.BLOCK_LENGTH, command.version());
        if (!state.participants().contains(logOut.participant())) {
            return Reason.UNKNOWN_PARTICIPANT;
        }
        absent.dismissParticipant(logOut.participant(), command.connection());
        return changed(command);
    }

    /** Stores a quota, which the sites enforce. */
    public Reason setQuota(final IncomingCommand command) {
        quota.wrap(command.buffer(), command.bodyOffset(), SetQuotaDecoder.BLOCK_LENGTH, command.version());
        if (quota.connections() < 0 || quota.messages() < 0 || quota.questions() < 0) {
            return Reason.INVALID_FIELD;
        }
        if (!state.participants().contains(quota.participant())) {
            return Reason.UNKNOWN_PARTICIPANT;
        }
        if (quota.participant() == Operator.PARTICIPANT) {
            return Reason.WOULD_LOCK_OUT;
        }
        access.quota(quota.participant(), new Quota(quota.connections(), quota.messages(), quota.questions()));
        return changed(command);
    }

    /** Sets whether a command requires dual control, provided that two persons hold master keys. */
    public Reason requireApproval(final IncomingCommand command) {
        approval.wrap(command.buffer(), command.bodyOffset(), RequireApprovalDecoder.BLOCK_LENGTH, command.version());
        final int template = approval.commandTemplate();
        final boolean isSelectable = Templates.administers(template)
            || Templates.targetsOrders(template) && state.has(Feature.MASS_CANCEL_APPROVAL);
        if (approval.required() > 1 || !isSelectable || template == ExplainDecoder.TEMPLATE_ID
            || !Templates.existsAt(template, state.logicVersion())) {
            return Reason.INVALID_FIELD;
        }
        if (approval.required() == 1 && !masters.areTwo()) {
            return Reason.WOULD_LOCK_OUT;
        }
        access.approvals().require(template, approval.required() == 1);
        return changed(command);
    }

    /** Accepts a command that changes no state: an audit reason, or a request that the sites carry out. */
    public Reason note(final IncomingCommand command) {
        publisher.accepted(command);
        return Reason.NONE;
    }

    private Reason changed(final IncomingCommand command) {
        access.changed();
        return note(command);
    }
}
