package io.everbook.gateway.state;

import io.everbook.perpetuals.PerpetualEvent;

import java.util.List;

/**
 * An extension's event, merged with its duplicates.
 *
 * @param id the execution id.
 * @param account 0 unless the event is addressed to an account.
 * @param event null unless it is an event of perpetuals.
 */
public record ExtensionReport(long id, int account, int participant, List<Integer> sessions, PerpetualEvent event) {
}
