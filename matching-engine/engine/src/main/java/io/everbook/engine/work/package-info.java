/**
 * The state of work that may span several records (rules WRK-1 and WRK-2). This package holds data only;
 * {@code trade.Scheduler} runs the work.
 *
 * <p>Work within one instrument is a {@code Task}: a stack of {@code Frame}s, each with a {@code Step} and that step's
 * local variables. Every operation whose length depends on the book is written as such a step, at all logic versions.
 * Nearly all tasks finish in the record that starts them. If the budget is spent first, the task is paused and its
 * instrument is frozen, so the task later finds the book as it left it.
 *
 * <p>Work across instruments is a job: a single frame in a queue. Nothing trades while a job is pending.
 *
 * <p>{@code PendingWork} holds both. It is part of the snapshot and the state hash.
 */
package io.everbook.engine.work;
