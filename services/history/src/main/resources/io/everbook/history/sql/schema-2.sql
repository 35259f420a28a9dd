-- Version 2 of the history schema adds perpetual futures, and the orders and trades that extensions request.

ALTER TABLE orders ADD COLUMN origin TEXT;
ALTER TABLE void_orders ADD COLUMN origin TEXT;
ALTER TABLE orders ADD COLUMN is_reduce_only BOOLEAN;
ALTER TABLE void_orders ADD COLUMN is_reduce_only BOOLEAN;
ALTER TABLE orders ADD COLUMN stop_trigger TEXT;
ALTER TABLE void_orders ADD COLUMN stop_trigger TEXT;
ALTER TABLE trades ADD COLUMN is_off_book BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE void_trades ADD COLUMN is_off_book BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE fills ADD COLUMN profit NUMERIC;
ALTER TABLE void_fills ADD COLUMN profit NUMERIC;
CREATE INDEX requested_orders_by_time ON orders (account, time_ns, sequence, ordinal) WHERE origin IS NOT NULL;
CREATE INDEX fills_by_account ON fills (account, instrument, trade_id, ordinal) WHERE profit IS NOT NULL;
CREATE INDEX requested_fills ON fills (account, instrument, trade_id, ordinal) WHERE session + 0 = 1 AND profit IS NULL;

CREATE TABLE position_changes (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    execution_id BIGINT,
    participant INTEGER NOT NULL,
    account INTEGER NOT NULL,
    instrument INTEGER NOT NULL,
    cause TEXT NOT NULL,
    trade_id BIGINT,
    price NUMERIC,
    quantity NUMERIC,
    profit NUMERIC,
    fee NUMERIC,
    size NUMERIC NOT NULL,
    cost NUMERIC NOT NULL,
    entry_price NUMERIC,
    mark_price NUMERIC,
    margin_mode TEXT NOT NULL,
    wallet NUMERIC,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX position_changes_by_time ON position_changes (account, time_ns, sequence, ordinal);
CREATE INDEX position_changes_by_instrument ON position_changes (account, instrument, sequence, ordinal);

CREATE VIEW positions AS
    SELECT participant, account, instrument, size, cost, entry_price, margin_mode, time_ns AS updated_ns
    FROM position_changes p
    WHERE CAST(size AS REAL) <> 0 AND (sequence, ordinal) = (SELECT sequence, ordinal FROM position_changes
        WHERE account = p.account AND instrument = p.instrument ORDER BY sequence DESC, ordinal DESC LIMIT 1);

CREATE TABLE funding_payments (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    execution_id BIGINT,
    participant INTEGER NOT NULL,
    account INTEGER NOT NULL,
    instrument INTEGER NOT NULL,
    amount NUMERIC NOT NULL,
    size NUMERIC NOT NULL,
    rate NUMERIC NOT NULL,
    mark_price NUMERIC,
    wallet NUMERIC NOT NULL,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX funding_payments_by_time ON funding_payments (account, time_ns, sequence, ordinal);

CREATE TABLE funding_rates (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    instrument INTEGER NOT NULL,
    funding_ns BIGINT NOT NULL,
    rate NUMERIC NOT NULL,
    interval_ms BIGINT NOT NULL,
    rate_period_ms BIGINT NOT NULL,
    mark_price NUMERIC NOT NULL,
    index_price NUMERIC NOT NULL,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX funding_rates_by_time ON funding_rates (funding_ns, sequence, ordinal);
CREATE INDEX funding_rates_by_instrument ON funding_rates (instrument, funding_ns, sequence, ordinal);

CREATE TABLE liquidations (
    sequence BIGINT NOT NULL,
    ordinal INTEGER NOT NULL,
    time_ns BIGINT NOT NULL,
    execution_id BIGINT,
    participant INTEGER NOT NULL,
    account INTEGER NOT NULL,
    instrument INTEGER NOT NULL,
    kind TEXT NOT NULL,
    trade_id BIGINT,
    price NUMERIC,
    quantity NUMERIC,
    amount NUMERIC,
    equity NUMERIC,
    maintenance_margin NUMERIC,
    PRIMARY KEY (sequence, ordinal)
);
CREATE INDEX liquidations_by_time ON liquidations (account, time_ns, sequence, ordinal);

CREATE TABLE void_position_changes AS SELECT loss, t.* FROM losses, position_changes t;
CREATE TABLE void_funding_payments AS SELECT loss, t.* FROM losses, funding_payments t;
CREATE TABLE void_funding_rates AS SELECT loss, t.* FROM losses, funding_rates t;
CREATE TABLE void_liquidations AS SELECT loss, t.* FROM losses, liquidations t;
