-- Version 3 of the history schema adds orders that are tied to a position.

ALTER TABLE orders ADD COLUMN position_tie TEXT;
ALTER TABLE void_orders ADD COLUMN position_tie TEXT;
