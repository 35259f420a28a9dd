package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.site.protocol.BranchChoice;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The histories in a target that no other one continues, as they were when the target was opened. Not thread-safe. */
final class Branches {
    private static final Pattern ID = Pattern.compile("(\\d{1,18})-(\\p{XDigit}{16})");

    final Catalogue catalogue;
    /** The branch with the latest record comes first. */
    final List<Timeline> all;
    final BranchChoice<Timeline> choice;
    private final List<Point> dismissed;

    /** Lists a target. Throws if the target fails, holds no backup, or has an unknown format. */
    Branches(final ObjectStore store) {
        final boolean isInUse = Catalogue.exchangeOf(store) != 0;
        catalogue = new Catalogue(store);
        if (catalogue.points.isEmpty()) {
            throw new EverbookException("there is no backup in " + store
                + (isInUse ? ": its first upload has not finished, or its folder 'points' is lost" : ""));
        }
        all = find(catalogue);
        dismissed = all.size() == 1 ? List.of() : PointLog.choices(store).newest();
        final List<Point> head = all.size() == 1 ? List.of() : PointLog.heads(store).newest();
        choice = new BranchChoice<>(all, each -> dismissed.contains(each.end),
            each -> head.stream().anyMatch(each::holds));
    }

    /** Names settle most points. A segment is read only for a point that no name refers to. */
    private static List<Timeline> find(final Catalogue catalogue) {
        final List<Timeline> found = new ArrayList<>();
        final Set<Long> reached = new HashSet<>();
        final List<Point> points = new ArrayList<>(catalogue.points);
        points.sort(Comparator.comparingLong(Point::sequence).reversed());
        for (final Point point : points) {
            // All histories of an exchange have the same first record.
            if (!reached.contains(point.checksum()) && (point.sequence() > 1 || found.isEmpty())) {
                if (found.stream().noneMatch(each -> each.holds(point))) {
                    found.add(new Timeline(catalogue, point));
                }
                final Deque<Segment> open = new ArrayDeque<>(catalogue.endingAt(point.sequence(), point.checksum()));
                while (!open.isEmpty()) {
                    final Segment segment = open.pop();
                    if (reached.add(segment.before())) {
                        open.addAll(catalogue.endingAt(segment.first() - 1, segment.before()));
                    }
                }
            }
        }
        found.sort(Comparator.comparingLong((Timeline each) -> each.end.timeNs()).reversed());
        return found;
    }

    /** Returns the obvious branch for a restore. A limit that is not set is {@link Long#MAX_VALUE}. */
    Timeline obvious(final long toSequence, final long toTimeNs) {
        final Optional<Timeline> found;
        final String which;
        if (toSequence != Long.MAX_VALUE) {
            found = choice.atSequence(toSequence);
            which = "to restore to sequence " + toSequence;
        } else if (toTimeNs != Long.MAX_VALUE) {
            found = choice.atTime(toTimeNs);
            which = "to restore to " + Instant.EPOCH.plusNanos(toTimeNs);
        } else {
            found = choice.byDefault();
            which = "continues the exchange";
        }
        return found.orElseThrow(() -> refusal("it is not obvious which branch " + which,
            "Select one with 'everbook restore --branch ID'" + (choice.byDefault().isPresent() ? ""
                : ", or make one the default with " + chooseCommand())));
    }

    /** Any record that only one branch holds identifies it, so an id stays valid while its branch grows. */
    Timeline named(final String id) {
        final Matcher position = ID.matcher(id);
        final List<Timeline> holders = all.stream().filter(each -> position.matches()
            && each.holds(Long.parseLong(position.group(1)), Long.parseUnsignedLong(position.group(2), 16))).toList();
        if (holders.size() != 1) {
            throw refusal(id + (holders.isEmpty() ? " is not the id of a branch" : " is part of several branches"),
                "Use one of these ids");
        }
        return holders.get(0);
    }

    /** Returns why a restore without options would not return a record, or null if it would. */
    BranchException unlessDefaultHolds(final Point stored) {
        return choice.byDefault().filter(each -> each.holds(stored)).isPresent() ? null : refusal(
            "the records up to " + id(stored) + " are stored, but a restore without --branch would "
                + (choice.byDefault().isPresent() ? "return another branch" : "be refused"),
            "Stop every backup of a branch that is not the exchange. If the exchange's branch is not the default, run "
                + chooseCommand());
    }

    /** Makes a branch the default until another one grows. The new head makes running backups check again. */
    void choose(final Timeline chosen) {
        PointLog.choices(catalogue.store).append(
            all.stream().filter(each -> each != chosen).map(each -> each.end).toList());
        PointLog.heads(catalogue.store).append(List.of(chosen.end));
    }

    static String id(final Point end) {
        return String.format(Locale.ROOT, "%d-%016x", end.sequence(), end.checksum());
    }

    /** Describes each branch for a JSON report. */
    List<Map<String, Object>> fields() {
        return all.stream().map(this::fields).toList();
    }

    /** Describes each branch on a line. */
    String text() {
        return text(fields());
    }

    private Map<String, Object> fields(final Timeline branch) {
        final long shared =
            all.stream().filter(each -> each != branch).mapToLong(branch::sharedWith).max().orElse(0);
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", id(branch.end));
        fields.put("status", status(branch));
        fields.put("endGeneration", branch.end.generation());
        fields.put("endSequence", branch.end.sequence());
        fields.put("endTime", Instant.EPOCH.plusNanos(branch.end.timeNs()).toString());
        fields.put("sharedSequence", shared);
        fields.put("used", branch.isUsedAfter(shared));
        return fields;
    }

    private String status(final Timeline branch) {
        if (choice.current().contains(branch)) {
            return choice.byDefault().isPresent() ? "default" : "undecided";
        }
        return dismissed.contains(branch.end) ? "dismissed" : "replaced";
    }

    private static String text(final List<Map<String, Object>> branches) {
        return branches.stream().map(each -> "  " + each.get("id") + "  " + each.get("status") + ": generation "
            + each.get("endGeneration") + ", last record at " + each.get("endTime") + ", "
            + (each.get("used").equals(true) ? "used" : "unused") + " after sequence " + each.get("sharedSequence"))
            .collect(Collectors.joining("\n"));
    }

    private String chooseCommand() {
        return "'everbook backup branches --from " + catalogue.store + " --choose ID'";
    }

    private BranchException refusal(final String problem, final String remedy) {
        final List<Map<String, Object>> fields = fields();
        return new BranchException(
            problem + ". The branches in " + catalogue.store + " are:\n" + text(fields) + '\n' + remedy, fields);
    }
}
