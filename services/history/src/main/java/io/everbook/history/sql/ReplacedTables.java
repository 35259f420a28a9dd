package io.everbook.history.sql;

import io.everbook.api.EverbookException;

import java.util.List;

/**
 * Keeps users' views and privileges working when schema version 3 replaces tables with views. Otherwise they would
 * follow the renamed tables, and silently miss all appended rows.
 */
final class ReplacedTables {
    private static final String TABLES = "('orders'::regclass, 'executions'::regclass, 'trades'::regclass,"
        + " 'fills'::regclass, 'postings'::regclass)";
    private static final String DEPENDENTS = " FROM pg_depend d JOIN pg_rewrite r ON r.oid = d.objid"
        + " AND d.classid = 'pg_rewrite'::regclass JOIN pg_class c ON c.oid = r.ev_class WHERE d.refobjid IN " + TABLES;
    private static final String VIEWS = "SELECT DISTINCT 'CREATE OR REPLACE VIEW ' || c.oid::regclass"
        + " || COALESCE(' WITH (' || array_to_string(c.reloptions, ', ') || ')', '') || ' AS ' || pg_get_viewdef(c.oid)"
        + DEPENDENTS + " AND c.relkind = 'v'";
    private static final String OBSTACLES = "SELECT 'the materialized view ' || c.oid::regclass" + DEPENDENTS
        + " AND c.relkind = 'm' UNION SELECT pg_describe_object(classid, objid, 0) FROM pg_depend WHERE classid IN"
        + " ('pg_policy'::regclass, 'pg_proc'::regclass, 'pg_trigger'::regclass)"
        + " AND refobjid IN " + TABLES + " UNION SELECT 'the foreign key ' || conname FROM pg_constraint"
        + " WHERE confrelid IN " + TABLES + " UNION SELECT 'the publication ' || pubname FROM pg_publication_tables"
        + " WHERE schemaname = current_schema AND tablename IN " + TABLES.replace("::regclass", "");
    private static final String FOREIGN_VIEWS = "SELECT DISTINCT 'ALTER VIEW ' || c.oid::regclass || ' OWNER TO '"
        + " || quote_ident(current_user)" + DEPENDENTS + " AND c.relkind = 'v'"
        + " AND NOT pg_has_role(c.relowner, 'USAGE')";
    private static final String GRANTS = "SELECT 'GRANT SELECT ' || columns || ' ON ' || ? || ' TO ' || CASE grantee"
        + " WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END FROM (SELECT oid, '' AS columns, relacl AS acl"
        + " FROM pg_class UNION ALL SELECT attrelid, '(' || quote_ident(attname) || ')', attacl FROM pg_attribute) t,"
        + " aclexplode(acl) WHERE oid = to_regclass(?) AND privilege_type = 'SELECT'";

    private ReplacedTables() {
    }

    /** Prepares the renaming, and returns the statements that must follow it. */
    static List<String> prepare(final Sql sql, final boolean isNew) {
        if (sql.isSqlite()) {
            sql.execute("PRAGMA legacy_alter_table = ON");
            return List.of();
        }
        // A subscriber to a new database learns of the tables under their final names.
        final List<String> obstacles = isNew ? List.of() : sql.list(row -> row.getString(1), OBSTACLES);
        if (!obstacles.isEmpty()) {
            throw new EverbookException("schema version 3 of the history replaces orders, executions, trades, fills"
                + " and postings with views, so these would miss new rows: " + String.join(", ", obstacles)
                + ". Drop them, and start the history writer again");
        }
        final List<String> foreign = sql.list(row -> row.getString(1), FOREIGN_VIEWS);
        if (!foreign.isEmpty()) {
            throw new EverbookException("the migration of the history must redefine your views, which only their owner"
                + " may do. Run this as a superuser, start the history writer again, and then take them back: "
                + String.join("; ", foreign));
        }
        sql.execute("LOCK TABLE history_schema, history_position");
        final List<String> statements = sql.list(row -> row.getString(1), VIEWS);
        for (final Table table : Table.APPENDED) {
            statements.addAll(grants(sql, table + ", " + String.join(", ", table.appendedViews()), table.toString()));
        }
        statements.addAll(grants(sql, "open_orders", "orders"));
        statements.addAll(grants(sql, "history_partitions, history_first_trades", "history_checksums"));
        return statements;
    }

    private static List<String> grants(final Sql sql, final String on, final String like) {
        return sql.list(row -> row.getString(1), GRANTS, on, like);
    }
}
