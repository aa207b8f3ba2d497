// Updates a balance in an SQL database under any lock. A write succeeds only if
// the row's version is unchanged since the read, so no update is lost even if
// two clients hold the lock. The lock only keeps conflicts rare.
//
// Conditions:
// - One call covers one row. Two calls are not atomic, as a transfer must be.
// - The job can run again, and has no other side effects.
// - Every writer increments the version, and a deleted id is never reused.
// - Against a failover of the database, commits wait for a synchronous standby.
//   MySQL stops waiting after rpl_semi_sync_source_timeout, so raise that.
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
//                          version bigint NOT NULL DEFAULT 0);
//
// With Redisson:
//
//   Accounts.update(redis.getLock("account:1"), db, 1, balance -> balance + 10);
import java.sql.SQLException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;

final class Accounts {
  static final String READ =
      "SELECT balance, version FROM accounts WHERE id = ?";
  static final String WRITE = "UPDATE accounts"
      + " SET balance = ?, version = version + 1 WHERE id = ? AND version = ?";
  static final int MAX_ATTEMPTS = 5;
  static Duration maxWait = Duration.ofSeconds(10); // for the lock

  /** The job may have written, so a retry could apply it twice. */
  @SuppressWarnings("serial")
  static final class OutcomeUnknown extends SQLException {
    OutcomeUnknown(SQLException cause) { super(cause); }
  }

  /** After any other error than OutcomeUnknown, the job wrote nothing. */
  static void update(Lock lock, DataSource db, long id, LongUnaryOperator job)
      throws SQLException, TimeoutException, InterruptedException,
          ExecutionException {
    // The lock gets a thread that nobody interrupts. Redisson can grant an
    // interrupted request, and then renews a lock that nobody releases.
    var owner = Executors.newSingleThreadExecutor();
    var acquired = owner.submit(
        () -> lock.tryLock(maxWait.toMillis(), TimeUnit.MILLISECONDS));
    try {
      if (!acquired.get()) throw new TimeoutException("lock not acquired");
      compareAndSet(db, id, job);
    } finally {
      owner.submit(() -> { // if this fails, the write's outcome stands
        if (acquired.get()) lock.unlock();
        return null;
      });
      CompletableFuture.runAsync(owner::shutdown, owner).join(); // awaits it
    }
  }

  /** Use this if you hold the lock already, as with ShedLock. */
  static void compareAndSet(DataSource db, long id, LongUnaryOperator job)
      throws SQLException {
    boolean writing = false;
    try (var c = db.getConnection(); var read = c.prepareStatement(READ);
        var write = c.prepareStatement(WRITE)) {
      if (!c.getAutoCommit()) {
        throw new IllegalStateException("db needs autocommit");
      }
      read.setLong(1, id);
      write.setLong(2, id);
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        var row = read.executeQuery();
        if (!row.next()) throw new NoSuchElementException("no such account");
        write.setLong(3, row.getLong("version"));
        if (row.wasNull()) throw new IllegalStateException("version is NULL");
        write.setLong(1, job.applyAsLong(row.getLong("balance")));
        writing = true;
        if (write.executeUpdate() == 1) return;
        writing = false;
      }
    } catch (SQLException e) {
      throw writing ? new OutcomeUnknown(e) : e;
    }
    throw new ConcurrentModificationException("every attempt had a conflict");
  }
}
