// Updates a balance in PostgreSQL under Redisson's fenced lock.
//
// Conditions:
// - Redis never loses the token's counter. A failover (Sentinel, Cluster), a
//   restart or an allkeys eviction policy can, and then data can be lost. If
//   one can happen, use instead: lockcheck code pg-advisory --part recipe
// - Every writer uses this lock and these two statements, with autocommit.
// - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
//                          max_token bigint NOT NULL DEFAULT 0);
import java.sql.SQLException;
import java.util.concurrent.CancellationException;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;

final class Accounts {
  // The read raises max_token too. Otherwise an old holder could still write
  // between the new holder's read and its write.
  static final String READ = "UPDATE accounts SET max_token = ?"
      + " WHERE id = ? AND max_token <= ? RETURNING balance";
  static final String WRITE = "UPDATE accounts SET balance = ?, max_token = ?"
      + " WHERE id = ? AND max_token <= ? RETURNING balance";

  /** After a CancellationException the job wrote nothing; else it may have. */
  static void update(RedissonClient redis, DataSource db, long id,
      LongUnaryOperator job) throws SQLException {
    var lock = redis.getFencedLock("account:" + id);
    long token = lock.lockAndGetToken(); // getToken() may return a successor's
    try {
      long balance = fenced(db, READ, token, id, token);
      fenced(db, WRITE, job.applyAsLong(balance), token, id, token);
    } finally {
      try {
        lock.unlock();
      } catch (IllegalMonitorStateException | RedisException e) {
        // The lease has expired or will; the write's outcome stands.
      }
    }
  }

  private static long fenced(DataSource db, String sql, long... args)
      throws SQLException {
    try (var c = db.getConnection(); var s = c.prepareStatement(sql)) {
      for (int i = 0; i < args.length; i++) s.setLong(i + 1, args[i]);
      var row = s.executeQuery();
      if (!row.next()) throw new CancellationException("lock lost, or no row");
      return row.getLong(1);
    }
  }
}
