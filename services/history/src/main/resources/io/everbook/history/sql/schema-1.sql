-- Version 1 of the history schema; see docs/reference/history-schema.md. A released version never changes.
-- SQLite gets TEXT in place of NUMERIC, which it would round, and BLOB in place of BYTEA.

CREATE TABLE history_position (
    sequence BIGINT NOT NULL,
    checksum BIGINT NOT NULL,
    generation INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    writer BIGINT NOT NULL
);
INSERT INTO history_position VALUES (0, 0, 0, 0, 0);

CREATE TABLE history_checksums (
    sequence BIGINT PRIMARY KEY,
    checksums BYTEA NOT NULL
);

CREATE TABLE gaps (
    first_sequence BIGINT PRIMARY KEY,
    last_sequence BIGINT NOT NULL,
    from_ns BIGINT NOT NULL,
    until_ns BIGINT NOT NULL,
    missing TEXT NOT NULL
);

CREATE TABLE orders (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    order_id BIGINT PRIMARY KEY,
    participant INTEGER NOT NULL,
    session INTEGER NOT NULL,
    account INTEGER NOT NULL,
    instrument INTEGER NOT NULL,
    side TEXT,
    quote_order_quantity NUMERIC,
    trailing_delta INTEGER,
    self_trade_prevention TEXT,
    list_id BIGINT,
    list_client_order_id TEXT,
    contingency TEXT,
    peg TEXT,
    peg_offset BIGINT,
    attributes TEXT,
    updated_ns BIGINT NOT NULL,
    client_order_id TEXT NOT NULL,
    type TEXT NOT NULL,
    time_in_force TEXT,
    price NUMERIC,
    stop_price NUMERIC,
    display_quantity NUMERIC,
    quantity NUMERIC NOT NULL,
    executed_quantity NUMERIC NOT NULL,
    executed_quote_quantity NUMERIC NOT NULL,
    status TEXT NOT NULL,
    end_reason TEXT,
    is_working BOOLEAN NOT NULL
);
CREATE INDEX orders_by_time ON orders (session, instrument, time_ns, sequence, ordinal);
-- The expression keeps the planner from walking the primary key through other sessions' orders.
CREATE INDEX orders_by_id ON orders (session, instrument, (order_id + 0));
CREATE INDEX lists_by_id ON orders (session, (order_id + 0)) WHERE list_id = order_id;
CREATE INDEX orders_by_name ON orders (session, client_order_id, sequence);
CREATE INDEX orders_by_list ON orders (list_id) WHERE list_id IS NOT NULL;
CREATE INDEX lists_by_time ON orders (session, time_ns, sequence, ordinal) WHERE list_id = order_id;
CREATE INDEX lists_by_name ON orders (session, list_client_order_id, sequence) WHERE list_id = order_id;

CREATE TABLE executions (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    order_id BIGINT NOT NULL,
    execution_id BIGINT,
    kind TEXT NOT NULL,
    trade_id BIGINT,
    previous_client_order_id TEXT,
    client_order_id TEXT NOT NULL,
    type TEXT NOT NULL,
    time_in_force TEXT,
    price NUMERIC,
    stop_price NUMERIC,
    display_quantity NUMERIC,
    quantity NUMERIC NOT NULL,
    executed_quantity NUMERIC NOT NULL,
    executed_quote_quantity NUMERIC NOT NULL,
    status TEXT NOT NULL,
    end_reason TEXT,
    is_working BOOLEAN NOT NULL,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX executions_by_order ON executions (order_id, sequence, ordinal);

CREATE TABLE trades (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    instrument INTEGER NOT NULL,
    trade_id BIGINT NOT NULL,
    price NUMERIC NOT NULL,
    quantity NUMERIC NOT NULL,
    quote_quantity NUMERIC NOT NULL,
    status TEXT NOT NULL,
    original_price NUMERIC NOT NULL,
    is_buyer_maker BOOLEAN NOT NULL,
    buy_order_id BIGINT NOT NULL,
    sell_order_id BIGINT NOT NULL,
    PRIMARY KEY (sequence, ordinal)
);
CREATE UNIQUE INDEX trades_by_id ON trades (instrument, trade_id);
CREATE INDEX trades_by_time ON trades (instrument, time_ns, trade_id);

CREATE TABLE fills (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    instrument INTEGER NOT NULL,
    trade_id BIGINT NOT NULL,
    price NUMERIC NOT NULL,
    quantity NUMERIC NOT NULL,
    quote_quantity NUMERIC NOT NULL,
    status TEXT NOT NULL,
    order_id BIGINT NOT NULL,
    list_id BIGINT,
    participant INTEGER NOT NULL,
    session INTEGER NOT NULL,
    account INTEGER NOT NULL,
    side TEXT NOT NULL,
    liquidity TEXT NOT NULL,
    fee NUMERIC NOT NULL,
    fee_asset INTEGER NOT NULL,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX fills_by_session ON fills (session, instrument, trade_id, ordinal);
CREATE INDEX fills_by_order ON fills (order_id, trade_id);

CREATE TABLE trade_corrections (
    sequence BIGINT PRIMARY KEY,
    time_ns BIGINT NOT NULL,
    instrument INTEGER NOT NULL,
    trade_id BIGINT NOT NULL,
    status TEXT NOT NULL,
    price NUMERIC NOT NULL
);
CREATE INDEX corrections_by_trade ON trade_corrections (instrument, trade_id, sequence);

CREATE TABLE prevented_matches (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    instrument INTEGER NOT NULL,
    match_id BIGINT NOT NULL,
    session INTEGER NOT NULL,
    order_id BIGINT NOT NULL,
    other_order_id BIGINT NOT NULL,
    liquidity TEXT NOT NULL,
    mode TEXT NOT NULL,
    price NUMERIC NOT NULL,
    quantity NUMERIC NOT NULL,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX prevented_by_id ON prevented_matches (instrument, match_id);
CREATE INDEX prevented_by_order ON prevented_matches (order_id, match_id);

CREATE TABLE postings (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    book TEXT NOT NULL,
    account INTEGER NOT NULL,
    asset INTEGER NOT NULL,
    amount_units BIGINT NOT NULL,
    balance_units BIGINT,
    kind TEXT NOT NULL,
    instrument INTEGER,
    number BIGINT,
    counterparty INTEGER,
    request_id TEXT,
    external_reference TEXT,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX postings_by_account ON postings (account, asset, sequence, ordinal) WHERE book = 'ACCOUNT';
CREATE INDEX postings_by_time ON postings (time_ns, sequence) WHERE ordinal = 0;

CREATE TABLE candles (
    instrument INTEGER NOT NULL,
    length_ms BIGINT NOT NULL,
    open_ms BIGINT NOT NULL,
    open NUMERIC NOT NULL,
    high NUMERIC NOT NULL,
    low NUMERIC NOT NULL,
    close NUMERIC NOT NULL,
    volume NUMERIC NOT NULL,
    quote_volume NUMERIC NOT NULL,
    taker_buy_volume NUMERIC NOT NULL,
    taker_buy_quote_volume NUMERIC NOT NULL,
    trades BIGINT NOT NULL,
    first_trade_id BIGINT NOT NULL,
    last_trade_id BIGINT NOT NULL,
    PRIMARY KEY (instrument, length_ms, open_ms)
);

CREATE TABLE name_changes (
    sequence BIGINT NOT NULL,
    time_ns BIGINT NOT NULL,
    kind TEXT NOT NULL,
    id INTEGER NOT NULL,
    name TEXT,
    decimals INTEGER,
    base_asset INTEGER,
    quote_asset INTEGER,
    PRIMARY KEY (kind, id, sequence)
);

CREATE VIEW names AS SELECT kind, id, name, decimals, base_asset, quote_asset FROM name_changes n
    WHERE sequence = (SELECT MAX(sequence) FROM name_changes WHERE kind = n.kind AND id = n.id);
CREATE VIEW assets AS SELECT id AS asset, name, decimals FROM names WHERE kind = 'ASSET';
CREATE VIEW instruments AS
    SELECT id AS instrument, name AS symbol, base_asset, quote_asset FROM names WHERE kind = 'INSTRUMENT';

CREATE TABLE losses (
    loss INTEGER PRIMARY KEY,
    first_sequence BIGINT NOT NULL,
    last_sequence BIGINT NOT NULL,
    generation INTEGER NOT NULL,
    until_ns BIGINT NOT NULL
);
CREATE TABLE void_orders AS SELECT loss, t.* FROM losses, orders t;
CREATE TABLE void_executions AS SELECT loss, t.* FROM losses, executions t;
CREATE TABLE void_trades AS SELECT loss, t.* FROM losses, trades t;
CREATE TABLE void_fills AS SELECT loss, t.* FROM losses, fills t;
CREATE TABLE void_trade_corrections AS SELECT loss, t.* FROM losses, trade_corrections t;
CREATE TABLE void_prevented_matches AS SELECT loss, t.* FROM losses, prevented_matches t;
CREATE TABLE void_postings AS SELECT loss, t.* FROM losses, postings t;
CREATE TABLE void_name_changes AS SELECT loss, t.* FROM losses, name_changes t;
