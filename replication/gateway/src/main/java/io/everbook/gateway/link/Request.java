package io.everbook.gateway.link;

import io.everbook.api.Command;

import java.util.function.BooleanSupplier;

/**
 * A command that a door wants decided.
 *
 * @param ticket   in its memo, by which its record is known.
 * @param isWanted asked whenever it is about to be sent. Of one connection's requests, once one isn't, no later one is.
 * @param asker    told once.
 */
record Request(long ticket, int session, Command<?> command, BooleanSupplier isWanted, Asker asker) {
}
