package io.everbook.cli.daily;

import io.everbook.api.EverbookException;
import io.everbook.api.MassCancel;
import picocli.CommandLine.Option;

import java.util.Objects;
import java.util.stream.Stream;

/** A mixin that selects a customer's orders. */
final class OrderFilter {
    @Option(names = "--participant", paramLabel = "FIRM", description = "Orders of this participant, by name or id.")
    private String participant;

    @Option(names = "--session", paramLabel = "ID", description = "Orders of this session.")
    private Integer session;

    @Option(names = "--account", paramLabel = "ACCOUNT", description = "Orders of this account, by name or id.")
    private String account;

    @Option(names = "--instrument", paramLabel = "INSTRUMENT", description = "Only orders in this instrument.")
    private String instrument;

    /** Returns the argument of the topics that list orders. */
    String argument(final Lookup lookup) {
        if (Stream.of(participant, session, account).filter(Objects::nonNull).count() != 1) {
            throw new EverbookException("specify exactly one of --participant, --session and --account");
        }
        if (session != null) {
            lookup.find("session", session.toString());
        }
        return id(lookup, "participant", participant) + " " + (session == null ? 0 : session) + " "
            + id(lookup, "account", account) + " " + id(lookup, "instrument", instrument);
    }

    MassCancel cancel(final Lookup lookup, final int target) {
        return new MassCancel().targetSession(target).account(id(lookup, "account", account))
            .instrument(id(lookup, "instrument", instrument));
    }

    private static int id(final Lookup lookup, final String kind, final String nameOrId) {
        return nameOrId == null ? 0 : lookup.find(kind, nameOrId).integer("id");
    }
}
