package io.everbook.cli.journal;

import io.everbook.api.AssignCalendar;
import io.everbook.api.DefineCalendar;
import io.everbook.api.SetHolidays;
import io.everbook.api.SetName;
import io.everbook.api.TradingHours;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NameChangedEncoder;
import io.everbook.protocol.NameKind;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;

/** Appends the messages of names and calendars. No engine computes these records. */
final class DirectoryMessages {
    private DirectoryMessages() {
    }

    static void append(final EveryMessage day, final UnsafeBuffer buffer) {
        day.append(new SetName().kind(NameKind.INSTRUMENT).id(7).name("BTC/USDT"),
            start -> new NameChangedEncoder().wrapAndApplyHeader(buffer, start, new MessageHeaderEncoder())
                .kind(NameKind.INSTRUMENT).id(7).name("BTC/USDT").limit());
        day.appendAccepted(new DefineCalendar().calendar(1).hours(TradingHours.of(ZoneOffset.ofHours(9), Instant.EPOCH,
            EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
            List.of(new TradingHours.Step(LocalTime.NOON, InstrumentState.CONTINUOUS),
                new TradingHours.Step(LocalTime.of(17, 30), InstrumentState.CLOSED)))));
        day.appendAccepted(new SetHolidays().calendar(1).holidays(List.of(LocalDate.of(2027, 1, 1))));
        day.appendAccepted(new AssignCalendar().instrument(7).calendar(1));
    }
}
