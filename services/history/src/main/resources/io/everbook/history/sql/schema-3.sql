-- Version 3 of the history schema adds orders that are tied to a position, and partitions that are only appended to.
-- No step reads or copies existing rows: they stay in the renamed tables, and views show both kinds.
-- word(column) stands for the expression that expands an abbreviation. SQLite has no partitions and no hashtext.

ALTER TABLE orders ADD COLUMN position_tie TEXT;
ALTER TABLE void_orders ADD COLUMN position_tie TEXT;

ALTER TABLE orders RENAME TO mutable_orders;
ALTER TABLE executions RENAME TO mutable_executions;
ALTER TABLE trades RENAME TO mutable_trades;
ALTER TABLE fills RENAME TO mutable_fills;
ALTER TABLE postings RENAME TO mutable_postings;

CREATE TABLE history_partitions (
    first_sequence BIGINT PRIMARY KEY,
    last_sequence BIGINT NOT NULL,
    state TEXT NOT NULL,
    until_ns BIGINT,
    first_order_id BIGINT,
    last_order_id BIGINT
);
INSERT INTO history_partitions (first_sequence, last_sequence, state)
    SELECT 1, sequence, 'OPEN' FROM history_position WHERE sequence > 0;

CREATE TABLE history_first_trades (
    instrument INTEGER NOT NULL,
    first_sequence BIGINT NOT NULL,
    trade_id BIGINT NOT NULL,
    PRIMARY KEY (instrument, first_sequence)
);

-- One row for each execution. It is also a fill, a trade or a closed order if it has the corresponding ordinal.
-- The columns are sorted by width, so that rows have no padding.
CREATE TABLE order_events (
    sequence BIGINT NOT NULL,
    time_ns BIGINT,
    order_id BIGINT,
    execution_id BIGINT,
    trade_id BIGINT,
    other_order_id BIGINT,
    list_id BIGINT,
    entry_sequence BIGINT,
    entry_ns BIGINT,
    ordinal INTEGER,
    fill_ordinal INTEGER,
    trade_ordinal INTEGER,
    entry_ordinal INTEGER,
    participant INTEGER,
    session INTEGER,
    account INTEGER,
    instrument INTEGER,
    fee_asset INTEGER,
    is_working BOOLEAN,
    is_reduce_only BOOLEAN,
    profit NUMERIC,
    client_order_id TEXT,
    previous_client_order_id TEXT,
    kind TEXT,
    type TEXT,
    time_in_force TEXT,
    status TEXT,
    end_reason TEXT,
    side TEXT,
    liquidity TEXT,
    self_trade_prevention TEXT,
    stop_trigger TEXT,
    attributes TEXT,
    price NUMERIC,
    stop_price NUMERIC,
    display_quantity NUMERIC,
    quantity NUMERIC,
    executed_quantity NUMERIC,
    executed_quote_quantity NUMERIC,
    quote_order_quantity NUMERIC,
    fill_price NUMERIC,
    fill_quantity NUMERIC,
    fill_quote_quantity NUMERIC,
    fee NUMERIC
) PARTITION BY RANGE (sequence);
CREATE INDEX events_by_sequence ON order_events (sequence) WITH (fillfactor = 100);
CREATE INDEX events_by_order ON order_events (order_id);
CREATE INDEX appended_orders_by_time ON order_events (session, instrument, entry_ns) WHERE entry_ordinal IS NOT NULL;
CREATE INDEX appended_orders_by_id ON order_events (session, instrument, (order_id + 0))
    WHERE entry_ordinal IS NOT NULL;
CREATE INDEX appended_orders_by_name ON order_events (session, hashtext(client_order_id))
    WHERE entry_ordinal IS NOT NULL;
CREATE INDEX appended_fills_by_session ON order_events (session, instrument, trade_id) WHERE fill_ordinal IS NOT NULL;
CREATE INDEX appended_fills_by_account ON order_events (account, instrument, trade_id) WHERE profit IS NOT NULL;
CREATE INDEX appended_requested_fills ON order_events (account, instrument, trade_id)
    WHERE fill_ordinal IS NOT NULL AND session + 0 = 1 AND profit IS NULL;
CREATE INDEX appended_trades_by_id ON order_events (instrument, trade_id) WHERE trade_ordinal IS NOT NULL;
CREATE INDEX appended_trades_by_time ON order_events (instrument, time_ns) WHERE trade_ordinal IS NOT NULL;

-- The open orders that their closing executions will hold. Most rows are soon deleted, so it has few indexes.
CREATE TABLE open_orders AS SELECT * FROM mutable_orders LIMIT 0;
CREATE INDEX open_orders_by_id ON open_orders (order_id);
CREATE INDEX open_orders_by_session ON open_orders (session);

-- Up to four consecutive postings of one trade or payment. A line with # is repeated for each, from 0 to 3.
CREATE TABLE balance_events (
    sequence BIGINT NOT NULL,
    time_ns BIGINT,
    number BIGINT,
    amount_# BIGINT, balance_# BIGINT, account_# INTEGER, asset_# INTEGER,
    kind_# TEXT,
    first_ordinal INTEGER,
    instrument INTEGER
) PARTITION BY RANGE (sequence);
CREATE INDEX balance_events_by_sequence ON balance_events (sequence) WITH (fillfactor = 100);
CREATE INDEX postings_#_by_account ON balance_events (account_#, asset_#, sequence) WITH (fillfactor = 100);

-- These views have no WHERE clause, because PostgreSQL would then not use their indexes for a join with the union.
CREATE VIEW appended_orders AS SELECT entry_sequence AS sequence, entry_ordinal AS ordinal, entry_ns AS time_ns,
    order_id, participant, session, account, instrument, word(side) AS side, quote_order_quantity,
    CAST(NULL AS INTEGER) AS trailing_delta, self_trade_prevention, CAST(NULL AS BIGINT) AS list_id,
    CAST(NULL AS TEXT) AS list_client_order_id, CAST(NULL AS TEXT) AS contingency, CAST(NULL AS TEXT) AS peg,
    CAST(NULL AS BIGINT) AS peg_offset, attributes, time_ns AS updated_ns, client_order_id, word(type) AS type,
    word(time_in_force) AS time_in_force, price, stop_price, display_quantity, quantity, executed_quantity,
    executed_quote_quantity, word(status) AS status, word(end_reason) AS end_reason, is_working,
    CAST(NULL AS TEXT) AS origin, is_reduce_only, stop_trigger, CAST(NULL AS TEXT) AS position_tie,
    sequence AS closing_sequence
    FROM order_events;
CREATE VIEW appended_executions AS SELECT sequence, ordinal, time_ns, order_id, execution_id, word(kind) AS kind,
    trade_id, previous_client_order_id, client_order_id, word(type) AS type, word(time_in_force) AS time_in_force,
    price, stop_price, display_quantity, quantity, executed_quantity, executed_quote_quantity, word(status) AS status,
    word(end_reason) AS end_reason, is_working
    FROM order_events;
CREATE VIEW appended_trades AS SELECT sequence, trade_ordinal AS ordinal, time_ns, instrument, trade_id,
    fill_price AS price, fill_quantity AS quantity, fill_quote_quantity AS quote_quantity,
    CAST('TRADED' AS TEXT) AS status, fill_price AS original_price,
    CAST(word(side) = 'SELL' AS BOOLEAN) AS is_buyer_maker,
    CAST(CASE word(side) WHEN 'SELL' THEN other_order_id ELSE order_id END AS BIGINT) AS buy_order_id,
    CAST(CASE word(side) WHEN 'SELL' THEN order_id ELSE other_order_id END AS BIGINT) AS sell_order_id,
    CAST(word(liquidity) = 'OFF_BOOK' AS BOOLEAN) AS is_off_book
    FROM order_events;
CREATE VIEW appended_fills AS SELECT sequence, fill_ordinal AS ordinal, time_ns, instrument, trade_id,
    fill_price AS price, fill_quantity AS quantity, fill_quote_quantity AS quote_quantity,
    CAST('TRADED' AS TEXT) AS status, order_id, list_id, participant, session, account, word(side) AS side,
    word(liquidity) AS liquidity, fee, fee_asset, profit
    FROM order_events;
CREATE VIEW appended_postings_# AS SELECT sequence, CAST(first_ordinal + # AS INTEGER) AS ordinal, time_ns, \
    CAST('ACCOUNT' AS TEXT) AS book, account_# AS account, asset_# AS asset, amount_# AS amount_units, \
    balance_# AS balance_units, word(kind_#) AS kind, instrument, number, CAST(NULL AS INTEGER) AS counterparty, \
    CAST(NULL AS TEXT) AS request_id, CAST(NULL AS TEXT) AS external_reference FROM balance_events;

CREATE VIEW orders AS SELECT * FROM (SELECT * FROM mutable_orders UNION ALL SELECT * FROM open_orders
    UNION ALL SELECT sequence, ordinal, time_ns, order_id,
    participant, session, account, instrument, side, quote_order_quantity, trailing_delta, self_trade_prevention,
    list_id, list_client_order_id, contingency, peg, peg_offset, attributes, updated_ns, client_order_id, type,
    time_in_force, price, stop_price, display_quantity, quantity, executed_quantity, executed_quote_quantity, status,
    end_reason, is_working, origin, is_reduce_only, stop_trigger, position_tie FROM appended_orders) t
    WHERE ordinal IS NOT NULL;
CREATE VIEW executions AS SELECT * FROM mutable_executions UNION ALL SELECT * FROM appended_executions;
CREATE VIEW trades AS SELECT * FROM (SELECT * FROM mutable_trades UNION ALL SELECT * FROM appended_trades) t
    WHERE ordinal IS NOT NULL;
CREATE VIEW fills AS SELECT * FROM (SELECT * FROM mutable_fills UNION ALL SELECT * FROM appended_fills) t
    WHERE ordinal IS NOT NULL;
CREATE VIEW postings AS SELECT * FROM (SELECT * FROM mutable_postings
    UNION ALL SELECT * FROM appended_postings_#
    ) t WHERE amount_units IS NOT NULL;
