// Updates a balance under PostgreSQL's advisory lock, in the job's own
// transaction. A holder that loses the lock loses its transaction with it.
//
// Conditions:
// - The data is in this database, and every writer takes this lock.
// - The transaction is READ COMMITTED, and locks before any read.
// - maxIdle exceeds the job's longest step. It ends a paused holder's session.
// - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL);
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;

final class Accounts {
  /** Only an error from commit() leaves it unknown whether the job wrote. */
  static void update(DataSource db, long id, Duration maxIdle,
      LongUnaryOperator job) throws SQLException {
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
      tx.commit(); // also releases the lock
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
