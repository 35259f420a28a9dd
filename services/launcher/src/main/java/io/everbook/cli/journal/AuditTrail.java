package io.everbook.cli.journal;

import io.everbook.api.JournalRecord;
import io.everbook.api.ParticipantKey;
import io.everbook.client.Credentials;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.engine.command.Templates;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.RecoverKeyDecoder;
import io.everbook.protocol.SiteDecreeDecoder;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Extracts operator actions from journal records and joins each with its reason. Records must be passed in sequence
 * order.
 */
final class AuditTrail {
    private static final long MOVE_ASKED = 1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<List<Object>, String> reasons = new HashMap<>();
    private final Schema schema = Schema.load();

    /** Returns null, without decoding, for a record that is irrelevant to the audit. */
    DecodedRecord decode(final JournalRecord record) {
        if (record.commandLength() < MessageHeaderDecoder.ENCODED_LENGTH) {
            return null;
        }
        final int template = header.wrap(record.buffer(), record.commandOffset()).templateId();
        return AdminCommands.isAdministrative(template) || Templates.targetsOrders(template)
            || template == SiteDecreeDecoder.TEMPLATE_ID || template == GenerationStartedDecoder.TEMPLATE_ID
            || template == RecoverKeyDecoder.TEMPLATE_ID
            || template == LeaderMoveDecoder.TEMPLATE_ID ? DecodedRecord.of(schema, record) : null;
    }

    /** Returns null if the record is not listed or decided nothing, as with a duplicate command. */
    AuditEntry entry(final DecodedRecord record) {
        final DecodedMessage command = record.command();
        return switch (command.name()) {
            case DecodedMessage.UNKNOWN -> null;
            case "Explain" -> {
                reasons.put(sender(record), (String) command.field("text"));
                yield null;
            }
            case "LeaderMove" -> command.field("step").equals(MOVE_ASKED) && event(record, "CommandRefused").isEmpty()
                ? entry(record, "the sites' secret", "ASKED") : null;
            case "SiteDecree", "GenerationStarted" -> ofSites(record);
            case "RecoverKey" -> ofRecovery(record);
            case "MassCancel", "ProtectMarketMaker" ->
                command.field("targetSession").equals(0L) ? null : decided(record);
            default -> decided(record);
        };
    }

    /** Site commands carry their own person and reason. If a client sends one, it is refused and not listed. */
    private static AuditEntry ofSites(final DecodedRecord record) {
        if (event(record, "CommandRefused").isPresent() || event(record, "CommandRejected").isPresent()) {
            return null;
        }
        final Map<String, String> fields = fields(record.command());
        fields.keySet().removeAll(Set.of("person", "text"));
        final String person = (String) record.command().field("person");
        return new AuditEntry((Long) record.header().get("sequence"),
            DecodedRecord.time((Long) record.header().get("timeNs")).toString(),
            person.isEmpty() ? "the sites' secret" : person, "", 0, record.command().name(), fields, AuditEntry.DONE,
            (String) record.command().field("text"));
    }

    /** Failed attempts are listed too, but not the repeat that confirms a key. */
    private static AuditEntry ofRecovery(final DecodedRecord record) {
        final String outcome =
            text(record, "CommandRefused", "reason", text(record, "CommandRejected", "reason", AuditEntry.DONE));
        if ("ALREADY_DEFINED".equals(outcome)) {
            return null;
        }
        final Map<String, String> fields = fields(record.command());
        fields.remove("text");
        final boolean isCounted = AuditEntry.DONE.equals(outcome) || "AWAITS_APPROVAL".equals(outcome);
        return new AuditEntry((Long) record.header().get("sequence"),
            DecodedRecord.time((Long) record.header().get("timeNs")).toString(),
            isCounted ? "the host of member " + fields.get("member") : "no key", "", 0, record.command().name(), fields,
            outcome, (String) record.command().field("text"));
    }

    private AuditEntry decided(final DecodedRecord record) {
        final boolean isDecided = record.events().stream()
            .anyMatch(event -> event.field("header.flags") instanceof List<?> flags && flags.contains("terminal"));
        final boolean isRepeat =
            event(record, "TransferBooked").filter(booked -> booked.field("repeated").equals(1L)).isPresent();
        return isDecided ? entry(record, text(record, "CommandAttributed", "name", ParticipantKey.CONFIGURED),
            text(record, "CommandRejected", "reason", isRepeat ? "ALREADY_BOOKED" : AuditEntry.DONE)) : null;
    }

    private AuditEntry entry(final DecodedRecord record, final String by, final String outcome) {
        return new AuditEntry((Long) record.header().get("sequence"),
            DecodedRecord.time((Long) record.header().get("timeNs")).toString(), by,
            text(record, "CommandAttributed", "proposer", ""), (Long) record.command().field("header.session"),
            record.command().name(), fields(record.command()), outcome, reasons.getOrDefault(sender(record), ""));
    }

    /** Redacts digests of secrets, because audits are shared and even a slow digest allows offline guessing. */
    private static Map<String, String> fields(final DecodedMessage command) {
        final Map<String, String> fields = new LinkedHashMap<>();
        command.forEach((path, value) -> {
            if (!path.startsWith("header.") || "header.instrument".equals(path) && !value.equals(0L)) {
                fields.put(path.replace("header.", ""), DecodedMessage.text(value));
            }
        });
        fields.computeIfPresent("proof", (name, proof) ->
            proof.startsWith(Credentials.KEY) || proof.startsWith(KeyCommandParser.HMAC) ? proof : "secret");
        fields.computeIfPresent("commandTemplate", (name, template) -> AdminCommands.name(Integer.parseInt(template)));
        return fields;
    }

    private static List<Object> sender(final DecodedRecord record) {
        return List.of(record.header().get("connection"), record.command().field("header.session"));
    }

    private static String text(final DecodedRecord record, final String event, final String field, final String none) {
        return event(record, event).map(found -> String.valueOf(found.field(field))).orElse(none);
    }

    private static Optional<DecodedMessage> event(final DecodedRecord record, final String event) {
        return record.events().stream().filter(each -> each.name().equals(event)).findFirst();
    }
}
