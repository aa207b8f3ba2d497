// Updates a balance under PostgreSQL's advisory lock, in the job's own
// transaction. A holder that loses the lock loses its transaction with it.
//
// Conditions:
// - The data is in this database, and every writer takes this lock.
// - The transaction is READ COMMITTED, and locks before any read.
// - maxIdle exceeds the job's longest step, as 30 s does for most requests.
//   It ends a paused holder's session.
// - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
// Verify: lockcheck check pg-advisory --scope transaction --faults all \
//           --guard same-session --replication synchronous --workload rmw
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL);
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;

final class Accounts {
  /** The job may have written, so a retry could apply it twice. */
  @SuppressWarnings("serial")
  static final class OutcomeUnknown extends SQLException {
    OutcomeUnknown(SQLException cause) { super(cause); }
  }

  /** After any other error than OutcomeUnknown, the job wrote nothing. */
  static void update(DataSource db, long id, Duration maxIdle,
      LongUnaryOperator job) throws SQLException {
    boolean committing = false;
    try (Connection tx = db.getConnection()) { // closing it rolls back
      tx.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      tx.setAutoCommit(false);
      try (var s = tx.createStatement()) {
        s.execute("SET LOCAL idle_in_transaction_session_timeout = "
            + maxIdle.toMillis());
      }
      query(tx, "SELECT 1 FROM pg_advisory_xact_lock(?)", id);
      long balance = query(tx, "SELECT balance FROM accounts WHERE id = ?", id);
      query(tx, "UPDATE accounts SET balance = ? WHERE id = ? RETURNING 1",
          job.applyAsLong(balance), id);
      committing = true;
      tx.commit(); // also releases the lock
    } catch (SQLException e) {
      throw committing ? new OutcomeUnknown(e) : e;
    }
  }

  private static long query(Connection c, String sql, long... args)
      throws SQLException {
    try (var s = c.prepareStatement(sql)) {
      for (int i = 0; i < args.length; i++) s.setLong(i + 1, args[i]);
      var row = s.executeQuery();
      if (!row.next()) throw new SQLException("no such account");
      return row.getLong(1);
    }
  }
}
