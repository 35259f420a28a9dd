/**
 * The naive reference engine, and all that holds the fast engine against it.
 * <ul>
 * <li>{@code Reference*}: the engine written a second time, from {@code docs/reference/rules} alone.
 * <li>{@code Exchange}: either engine, for the cases written by hand in {@code io.everbook.engine.rules}.
 * <li>{@code *Generator}, {@code Campaign}, {@code Shrinker}: random commands, and the shortest list of a failure.
 * <li>{@code DifferentialRun}, {@code Ledger*}: what is compared and checked after every command; by the million in
 * {@code EngineVerification}, which {@code ./everbook verify --engine} starts.
 * <li>{@code RecordedLog}, {@code ReplicaTest}: one log into replicas on other machines.
 * </ul>
 */
package io.everbook.engine.reference;
