// Updates a balance in PostgreSQL under Redisson's fenced lock.
//
// Conditions:
// - Redis never loses the token's counter. A failover (Sentinel, Cluster), a
//   restart or an allkeys eviction policy can, and then data can be lost. If
//   one can happen, use instead: lockcheck code redisson --part version-check
//   Against a restart, persistence is enough. Turning it on wrongly empties
//   Redis, so follow docs/guides/adopt-fencing.md#fence-with-redis.
// - The counter stays below 2^53, above which Redisson's script rounds it.
// - The lock keeps its name, because each name has its own counter.
// - The caller does not hold this lock: update releases every hold of it.
// - One call covers one row. Two calls are not atomic, as a transfer must be.
// - Every writer uses this lock and these two statements, with autocommit.
// - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
// Before you deploy this, change the lock service or restore a backup, read
// docs/guides/adopt-fencing.md in lockcheck's manual.
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
//                          max_token bigint NOT NULL DEFAULT 0);
//
// A lost counter starts again at 1, so every call fails with "lock lost" until
// the counter reaches the row's max_token. To reseed it, stop the writers, and
// run this for each row, here one with id 1 and max_token 500:
//
//   redis-cli SET redisson_lock_token:{account:1} 500
import java.sql.SQLException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;
import org.redisson.api.RedissonClient;

final class Accounts {
  // The read records the token, and the write requires that it is still there.
  // It is not if a newer holder has read the row, or it was inserted again.
  static final String READ = "UPDATE accounts SET max_token = ?"
      + " WHERE id = ? AND max_token <= ? RETURNING balance";
  static final String WRITE = "UPDATE accounts SET balance = ?"
      + " WHERE id = ? AND max_token = ? RETURNING balance";
  static final String EXISTS =
      "SELECT 1 FROM accounts WHERE id = ? AND max_token IS NOT NULL";
  static Duration maxWait = Duration.ofSeconds(10); // for the lock

  /** After an SQLException the job may have written; after others it has not. */
  static void update(RedissonClient redis, DataSource db, long id,
      LongUnaryOperator job) throws SQLException, TimeoutException {
    var lock = redis.getFencedLock("account:" + id);
    // join() ignores an interrupt, which could leave the lock held and renewed.
    Long token = lock // a later getToken() may return a successor's
        .tryLockAndGetTokenAsync(maxWait.toMillis(), TimeUnit.MILLISECONDS)
        .toCompletableFuture().join();
    if (token == null) throw new TimeoutException("lock not acquired");
    try {
      long balance = fenced(db, id, READ, token, id, token);
      fenced(db, id, WRITE, job.applyAsLong(balance), id, token);
    } finally {
      boolean interrupted = Thread.interrupted(); // it would abort the release
      try {
        // The lock is reentrant. After a lost release or grant, this thread
        // holds it twice, and a single unlock() would extend the old hold.
        do {
          lock.unlock();
        } while (lock.isHeldByCurrentThread());
      } catch (RuntimeException e) {
        // The lease has expired or will; the write's outcome stands.
      }
      if (interrupted) Thread.currentThread().interrupt();
    }
  }

  private static long fenced(DataSource db, long id, String sql, long... args)
      throws SQLException {
    try (var c = db.getConnection(); var s = c.prepareStatement(sql);
        var exists = c.prepareStatement(EXISTS)) {
      if (!c.getAutoCommit()) {
        throw new IllegalStateException("db needs autocommit");
      }
      for (int i = 0; i < args.length; i++) s.setLong(i + 1, args[i]);
      var row = s.executeQuery();
      if (row.next()) return row.getLong(1);
      exists.setLong(1, id);
      throw exists.executeQuery().next()
          ? new CancellationException("lock lost")
          : new NoSuchElementException("no such account, or max_token is NULL");
    }
  }
}
