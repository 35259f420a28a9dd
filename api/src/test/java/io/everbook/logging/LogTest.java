package io.everbook.logging;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class LogTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Log log = Log.to(new PrintStream(printed));

    @Test
    void shouldPrintEachSeverityInTheFormatThatOperatorsParse() {
        log.log(System.Logger.Level.DEBUG, "hidden");
        log.info("READY");
        log.info("SITE a role=LEADER");
        log.info("recovered");
        log.warn("it isn't {0}");
        log.log(System.Logger.Level.WARNING, "it isn''t {0}", "formatted");
        log.warn("FATAL from a callback");
        log.error("failed");
        log.fatal("halts", new IllegalStateException("cause"));

        assertThat(lines()).startsWith("READY", "SITE a role=LEADER time=T level=INFO", "INFO T recovered",
            "WARN T it isn't {0}", "WARN T it isn't formatted", "FATAL T from a callback", "ERROR T failed",
            "FATAL T halts", "FATAL T | java.lang.IllegalStateException: cause")
            .last().asString().startsWith("FATAL T |     at ");
    }

    @Test
    void shouldNotLetATextForgeARecord() {
        log.warn("a\nREADY\rFATAL \u001b[2J\u2028");
        log.info("SITE a why: b\nREADY");

        assertThat(lines()).containsExactly("WARN T a", "WARN T | READY\\u000dFATAL \\u001b[2J\\u2028",
            "SITE a why: b\\u000aREADY time=T level=INFO");
    }

    @Test
    void shouldPrintOnlyStatusLinesBelowTheThreshold() {
        final LogFormat format = new LogFormat(Level.ERROR, false, true);

        assertThat(format.render(Instant.EPOCH, "io.everbook.A", Level.WARNING, "odd", null)).isEmpty();
        assertThat(format.render(Instant.EPOCH, "io.everbook.A", Level.INFO, "READY", null)).isEqualTo("<6>READY\n");
        assertThat(format.render(Instant.EPOCH, "library", Level.ERROR, "a\nb", null)).isEqualTo(
            "<3>ERROR 1970-01-01T00:00:00.000Z library: a\n<3>ERROR 1970-01-01T00:00:00.000Z | b\n");
    }

    @Test
    void shouldPrintARecordAsOneJsonObject() {
        assertThat(new LogFormat(Level.INFO, true, false).render(Instant.EPOCH, "a", Level.WARNING, "\"\\\n\r", null))
            .isEqualTo("{\"time\":\"1970-01-01T00:00:00.000Z\",\"level\":\"WARN\",\"logger\":\"a\","
                + "\"message\":\"\\\"\\\\\\n\\u000d\"}\n");
    }

    private List<String> lines() {
        return printed.toString().replaceAll("[-\\d]{10}T[:\\d]{8}\\.\\d{3}Z", "T").lines().toList();
    }
}
