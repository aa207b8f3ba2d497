// Updates a balance under PostgreSQL's advisory lock, in the job's own
// transaction. A holder that loses the lock loses its transaction with it.
//
// Conditions:
// - One call covers one row. Two calls are not atomic, as a transfer must be.
// - The data is in this database, and every writer takes this lock.
// - The job has no effects outside the transaction. The lock does not stop a
//   former holder from sending a mail or calling another service.
// - The transaction is READ COMMITTED, and locks before any read.
// - maxIdle exceeds the job's longest step, as 30 s does for most requests.
//   It ends a paused holder's session. A dead machine can block the lock for
//   maxIdle once for each of its connections that holds or waits for it.
// - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
// Verify: lockcheck check pg-advisory --scope transaction --faults all \
//           --guard same-session --replication synchronous --workload rmw \
//           --idle-transaction ends
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL);
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeoutException;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;

final class Accounts {
  static final String LOCK_NOT_AVAILABLE = "55P03";
  static Duration maxWait = Duration.ofSeconds(10); // for the lock

  /** The job may have written, so a retry could apply it twice. */
  @SuppressWarnings("serial")
  static final class OutcomeUnknown extends SQLException {
    OutcomeUnknown(SQLException cause) { super(cause); }
  }

  /** After any other error than OutcomeUnknown, the job wrote nothing. */
  static void update(DataSource db, long id, Duration maxIdle,
      LongUnaryOperator job) throws SQLException, TimeoutException {
    boolean committing = false;
    try (Connection tx = db.getConnection()) {
      boolean autoCommit = tx.getAutoCommit();
      int isolation = tx.getTransactionIsolation();
      // The driver refuses this inside a transaction that the caller began.
      tx.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      tx.setAutoCommit(false);
      try (var s = tx.createStatement()) {
        s.execute("SET LOCAL lock_timeout = " + maxWait.toMillis()
            + "; SET LOCAL idle_in_transaction_session_timeout = "
            + maxIdle.toMillis());
        query(tx, "SELECT 1 FROM pg_advisory_xact_lock(?)", id);
        // The row's lock holds off a DELETE, and a job with another lock key.
        long old = query(tx,
            "SELECT balance FROM accounts WHERE id = ? FOR NO KEY UPDATE", id);
        query(tx, "UPDATE accounts SET balance = ? WHERE id = ? RETURNING 1",
            job.applyAsLong(old), id);
        committing = true;
        tx.commit(); // also releases the lock
      } finally {
        restore(tx, autoCommit, isolation);
      }
    } catch (SQLException e) {
      if (LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
        throw new TimeoutException("lock not acquired");
      }
      throw committing ? new OutcomeUnknown(e) : e;
    }
  }

  /** Some pools, such as Tomcat's, lend a connection as it was returned. */
  private static void restore(Connection c, boolean autoCommit, int isolation) {
    try {
      c.rollback(); // does nothing after a commit
      c.setAutoCommit(autoCommit);
      c.setTransactionIsolation(isolation);
    } catch (SQLException e) {
      // The connection is broken; the transaction's outcome stands.
    }
  }

  private static long query(Connection c, String sql, long... args)
      throws SQLException {
    try (var s = c.prepareStatement(sql)) {
      for (int i = 0; i < args.length; i++) s.setLong(i + 1, args[i]);
      var row = s.executeQuery();
      if (!row.next()) throw new NoSuchElementException("no such account");
      return row.getLong(1);
    }
  }
}
