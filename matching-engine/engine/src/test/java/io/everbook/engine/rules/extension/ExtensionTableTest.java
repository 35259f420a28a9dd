package io.everbook.engine.rules.extension;

import io.everbook.api.CloseAccount;
import io.everbook.api.DefineAccount;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Table;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ExtensionTableTest extends ExtensionFixture {
    @Test
    @Rule("EXT-3")
    void shouldMatchAPlainModelThroughRollbacksAndSnapshots() {
        final SplittableRandom random = new SplittableRandom(1);
        Model kept = new Model(new ArrayList<>(), new ArrayDeque<>());
        for (int i = 0; i < 60; i++) {
            final Model draft = new Model(new ArrayList<>(kept.rows()), kept.free().clone());
            final Reason result = random.nextBoolean() ? Reason.NONE : Reason.RISK_REFUSED;
            assertThat(decide(() -> {
                IntStream.range(0, 20).forEach(step -> draft.change(host.table(-5, 2), random));
                return result;
            })).isEqualTo(result);
            kept = result == Reason.NONE ? draft : kept;
            kept.compare(host.table(-5, 2));
        }
    }

    @Test
    @Rule("EXT-3")
    void shouldHashKeysAndValues() {
        assertThat(Stream.<Runnable>of(() -> { }, () -> store(1, 0), () -> store(1, 1), () -> store(2, 1),
            () -> host.table(2, 1).findOrAdd(1)).map(this::hashAfter)).doesNotHaveDuplicates();
    }

    @Test
    @Rule("EXT-3")
    void shouldNotHashATableThatIsOnlyOpened() {
        assertThat(hashAfter(() -> host.table(9, 3))).isEqualTo(hashAfter(() -> { }));
        assertThat(hashAfter(() -> {
            host.table(2, 1);
            store(1, 1);
            host.table(2, 1).findOrAdd(1);
        })).isEqualTo(hashAfter(() -> {
            store(1, 1);
            host.table(2, 1).findOrAdd(1);
        }));
    }

    @Test
    @Rule("EXT-3")
    void shouldThrowOnInvalidUse() {
        call(() -> store(1, 42));
        assertThrowing(() -> host.table(1, 2), () -> host.table(2, 0), () -> host.table(2, 1_025),
            () -> host.table(1, 1).get(0, 1), () -> host.table(1, 1).get(1, 0), () -> host.table(1, 1).set(0, -1, 1),
            () -> host.table(1, 1).set(Table.NONE, 0, 1), () -> host.table(1, 1).remove(1),
            () -> host.table(1, 1).key(Table.NONE), () -> otherHost.table(1, 1).findOrAdd(1));
        assertThatThrownBy(() -> store(1, 43), "a write between commands");
        assertThat(stored(1)).isEqualTo(42);
        assertThat(otherHost.table(1, 1).size()).isZero();
    }

    @Test
    @Rule("EXT-3")
    void shouldBoundTheWritesOfACall() {
        call(() -> store(1, 0));
        call(() -> {
            IntStream.rangeClosed(1, ExtensionHost.MAX_WRITES).forEach(value -> store(1, value));
            assertThatThrownBy(() -> store(1, -1));
            assertThatThrownBy(() -> pay(ALICE, BOB, 1));
        });
        assertThat(stored(1)).isEqualTo(ExtensionHost.MAX_WRITES);
    }

    @Test
    @Rule("EXT-3")
    void shouldRemoveTheRowsOfAnAccountOnlyIfItIsClosed() {
        accept(new DefineAccount().account(30).participant(BOB));
        call(() -> store(30, 1));
        script = new Script() {
            @Override
            public Reason onAccountClose(final int account) {
                assertThatThrownBy(() -> pay(POOL, account, 1));
                host.table(1, 1).remove(host.table(1, 1).find(account));
                return stored(0) == 0 ? Reason.ACCOUNT_IN_USE : Reason.NONE;
            }
        };
        note(send(OPERATOR, new CloseAccount().account(30)), stored(30), host.isAccount(30));
        call(() -> store(0, 1));
        note(send(OPERATOR, new CloseAccount().account(30)), stored(30), host.isAccount(30));

        assertThat(seen).containsExactly("ACCOUNT_IN_USE 1 true", "NONE 0 false");
    }

    private long hashAfter(final Runnable code) {
        open();
        call(code);
        return engine().fullHash();
    }

    /** A row is its key and its value, or null if it is free. */
    private record Model(List<List<Long>> rows, ArrayDeque<Integer> free) {
        void change(final Table table, final SplittableRandom random) {
            final long key = Long.rotateRight(random.nextInt(-20, 20), 1);
            int row = rows.stream().map(each -> each != null && each.get(0) == key).toList().indexOf(true);
            assertThat(table.find(key)).isEqualTo(row);
            if (row != Table.NONE && random.nextBoolean()) {
                table.remove(row);
                rows.set(row, null);
                free.push(row);
                return;
            }
            if (row == Table.NONE) {
                if (free.isEmpty()) {
                    free.push(rows.size());
                    rows.add(null);
                }
                row = free.pop();
                assertThat(table.findOrAdd(key)).isEqualTo(row);
                assertThat(table.get(row, 1)).isZero();
            }
            rows.set(row, List.of(key, random.nextLong()));
            table.set(row, 1, rows.get(row).get(1));
        }

        void compare(final Table table) {
            assertThat(IntStream.range(0, table.limit())
                .mapToObj(row -> table.exists(row) ? List.of(table.key(row), table.get(row, 1)) : null).toList())
                .isEqualTo(rows);
            assertThat(table.size()).isEqualTo(rows.size() - free.size());
        }
    }
}
