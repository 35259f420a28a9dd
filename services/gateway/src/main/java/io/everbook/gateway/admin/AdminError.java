package io.everbook.gateway.admin;

import com.google.gson.JsonObject;

/** The errors of the administration endpoint, with their HTTP statuses. */
enum AdminError {
    INVALID(400), UNAUTHENTICATED(401), FORBIDDEN(403), NOT_FOUND(404), CONFLICT(409), TOO_MANY_KEYS(409),
    UNAVAILABLE(503), IN_DOUBT(503), NO_CAPACITY(507);

    private final int status;

    AdminError(final int status) {
        this.status = status;
    }

    Reply reply(final String message) {
        final JsonObject body = new JsonObject();
        body.addProperty("error", name());
        body.addProperty("message", message);
        return new Reply(status, body);
    }

    Refused of(final String message) {
        return new Refused(this, message);
    }

    void unless(final boolean holds, final String message) {
        if (!holds) {
            throw of(message);
        }
    }

    /** Ends a request before its command is submitted. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final AdminError error;

        private Refused(final AdminError error, final String message) {
            super(message, null, false, false);
            this.error = error;
        }

        Reply reply() {
            return error.reply(getMessage());
        }
    }
}
