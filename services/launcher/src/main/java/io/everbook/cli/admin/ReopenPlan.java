package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.Reopen;
import io.everbook.protocol.InstrumentState;
import io.everbook.site.access.SavedText;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a reopening plan completely, so that nothing is sent if any line is invalid. For example:
 * <pre>
 * instruments 1-20, 35            # begins a group; without such a line, the steps are for all
 * cancel-only 10m participants=3
 * auction     90s band=5%
 * limit-only  hold                # until an operator goes on
 * continuous
 * </pre>
 */
final class ReopenPlan {
    private static final Map<String, String> PRESETS = Map.of(
        "crypto", "cancel-only 10m\npost-only 5m\nauction 10m band=10%\ncontinuous",
        "securities", "cancel-only 10m\nauction 15m band=5%\ncontinuous");
    private static final Map<String, InstrumentState> STATES = new TreeMap<>(Map.of(
        "outage", InstrumentState.HALTED, "cancel-only", InstrumentState.CANCEL_ONLY,
        "post-only", InstrumentState.POST_ONLY, "limit-only", InstrumentState.LIMIT_ONLY,
        "auction", InstrumentState.OPENING_AUCTION, "continuous", InstrumentState.CONTINUOUS));
    private static final Set<String> LAST = Set.of("continuous", "limit-only", "post-only");
    private static final Map<String, TimeUnit> UNITS = Map.of("ms", TimeUnit.MILLISECONDS, "s", TimeUnit.SECONDS,
        "m", TimeUnit.MINUTES, "min", TimeUnit.MINUTES, "h", TimeUnit.HOURS);
    private static final Pattern STEP = Pattern.compile("(?<state>\\S+) (?:hold|(?<time>[1-9]\\d{0,5}) ?"
        + "(?<unit>ms|s|min|m|h))(?: participants=(?<back>\\d{1,9})| band=(?<band>\\d{1,3}(?:[.,]\\d\\d?)?) ?%){0,2}");
    private static final String GROUP = "instruments ";
    private static final int WHOLE = 10_000;

    private final Map<InstrumentRange, Reopen> commands = new LinkedHashMap<>();
    /** The commands of the group whose final step has not been read yet. */
    private final List<Reopen> open = new ArrayList<>();
    private final List<InstrumentRange> chosen;
    private final ToIntFunction<String> symbols;

    private ReopenPlan(final List<InstrumentRange> chosen, final ToIntFunction<String> symbols) {
        this.chosen = chosen;
        this.symbols = symbols;
    }

    /** Reads a preset or a file. The chosen instruments apply if the plan has no groups. */
    static Map<InstrumentRange, Reopen> read(
        final String name, final List<InstrumentRange> chosen, final ToIntFunction<String> symbols) {
        final String preset = PRESETS.get(name.toLowerCase(Locale.ROOT));
        require(preset != null || Files.exists(Path.of(name)),
            "--plan " + name + " is neither an existing file nor one of the presets "
            + new TreeSet<>(PRESETS.keySet()));
        final List<String> lines =
            (preset == null ? SavedText.read("the plan", Path.of(name)) : preset).lines().toList();
        final ReopenPlan plan = new ReopenPlan(chosen, symbols);
        for (int i = 0; i < lines.size(); i++) {
            try {
                plan.take(lines.get(i).replaceFirst("#.*", "").replaceAll("\\h+", " ").replaceAll(" ?= ?", "=").strip()
                    .toLowerCase(Locale.ROOT));
            } catch (final EverbookException ex) {
                throw new EverbookException(name + ", line " + (i + 1) + ": " + ex.getMessage(), ex);
            }
        }
        require(plan.open.isEmpty() && !plan.commands.isEmpty(), name + " must end in a step such as 'continuous'");
        return plan.commands;
    }

    private void take(final String line) {
        if (line.startsWith(GROUP)) {
            require(chosen.equals(List.of(InstrumentRange.ALL)), "a plan with 'instruments' lines cannot be combined"
                + " with --instruments");
            require(open.isEmpty(), "the previous group must end in a step such as 'continuous'");
            InstrumentRange.parseAll(line.substring(GROUP.length()), symbols).forEach(this::begin);
        } else if (!line.isEmpty()) {
            if (commands.isEmpty()) {
                chosen.forEach(this::begin);
            }
            require(!open.isEmpty(), "the previous step has no duration, so it must be the last of its group");
            step(line.replace('_', '-'));
        }
    }

    private void begin(final InstrumentRange range) {
        require(commands.keySet().stream().noneMatch(range::overlaps), "an earlier group overlaps " + range);
        commands.put(range, new Reopen().instruments(range.first(), range.last()));
        open.add(commands.get(range));
    }

    private void step(final String line) {
        if (LAST.contains(line)) {
            open.forEach(command -> command.step(STATES.get(line), 0));
            open.clear();
            return;
        }
        final Matcher step = STEP.matcher(line);
        require(step.matches() && STATES.containsKey(step.group("state")), "expected one of " + STATES.keySet()
            + ", a duration such as 90s, 10m or hold, and optionally participants=3 or band=5%");
        final long ns = step.group("time") == null ? 0
            : UNITS.get(step.group("unit")).toNanos(Long.parseLong(step.group("time")));
        final int back = step.group("back") == null ? 0 : Integer.parseInt(step.group("back"));
        final int band = step.group("band") == null ? 0 : band(step);
        open.forEach(command -> command.step(STATES.get(step.group("state")), ns, back, band));
    }

    private static int band(final Matcher step) {
        final int band = new BigDecimal(step.group("band").replace(',', '.')).movePointRight(2).intValueExact();
        require(step.group("state").equals("auction") && band > 0 && band <= WHOLE,
            "band is allowed only in an auction step, and must be from 0.01% to 100%");
        return band;
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
