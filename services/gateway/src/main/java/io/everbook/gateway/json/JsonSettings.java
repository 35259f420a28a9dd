package io.everbook.gateway.json;

import io.everbook.gateway.proxy.Cors;

import java.util.function.LongSupplier;

/**
 * The settings of the JSON endpoint. A limit of 0 means no limit.
 *
 * @param addressWeight the request weight per address per minute.
 * @param keyWeight the request weight per API key per minute.
 * @param orders the orders per session per ten seconds.
 * @param clockMs the time by which the limits' intervals begin.
 */
public record JsonSettings(int addressWeight, int keyWeight, int orders, Cors cors, LongSupplier clockMs) {
}
