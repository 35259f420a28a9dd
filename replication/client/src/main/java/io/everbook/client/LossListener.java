package io.everbook.client;

/**
 * Is notified when the promotion of a standby has lost acknowledged commands or delivered events, so that the
 * application can roll back their effects and inform its customers. A planned migration loses nothing.
 */
@FunctionalInterface
public interface LossListener {
    /**
     * Called once per loss, on the thread that polls, before any event of the new generation. The lost commands are not
     * resent; each receives a new response, CommandRejected with the reason LOST. This method must not call the client.
     *
     * @param loss the lost ranges, which contain at least one command or event.
     */
    void onLoss(Loss loss);
}
