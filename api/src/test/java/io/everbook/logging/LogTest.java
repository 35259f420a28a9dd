package io.everbook.logging;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

import static org.assertj.core.api.Assertions.assertThat;

class LogTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Log log = Log.to(new PrintStream(printed));

    @Test
    void shouldPrintEachSeverityInTheFormatThatOperatorsParse() {
        log.log(System.Logger.Level.DEBUG, "hidden");
        log.info("READY one");
        log.warn("it isn't {0}");
        log.log(System.Logger.Level.WARNING, "it isn''t {0}", "formatted");
        log.warn("FATAL from a callback");
        log.error("failed");
        log.fatal("halts", new IllegalStateException("cause"));

        assertThat(printed.toString().lines()).startsWith("READY one", "WARN it isn't {0}", "WARN it isn't formatted",
            "FATAL from a callback", "ERROR failed", "FATAL halts", "java.lang.IllegalStateException: cause");
    }
}
