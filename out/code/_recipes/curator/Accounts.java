// Updates a balance in PostgreSQL under Curator's InterProcessMutex. The
// fencing token is the czxid of the holder's own znode.
//
// Conditions:
// - One call covers one row. Two calls are not atomic, as a transfer must be.
// - Every writer uses this lock and these two statements, with autocommit.
// - ZooKeeper keeps its data. A new or restored ensemble issues lower tokens.
// - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
// Before you deploy this, change the lock service or restore a backup, read
// docs/guides/adopt-fencing.md in lockcheck's manual.
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
//                          max_token bigint NOT NULL DEFAULT 0);
import java.sql.SQLException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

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
  static void update(CuratorFramework zk, DataSource db, long id,
      LongUnaryOperator job) throws Exception {
    var lock = new InterProcessMutex(zk, "/accounts/" + id) {
      String znode() { return getLockPath(); } // which is protected
    };
    if (!lock.acquire(maxWait.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new TimeoutException("lock not acquired");
    }
    try {
      var stat = zk.checkExists().forPath(lock.znode());
      if (stat == null) throw new CancellationException("lock lost");
      long token = stat.getCzxid(); // the sequence number can restart at 0
      long balance = fenced(db, id, READ, token, id, token);
      fenced(db, id, WRITE, job.applyAsLong(balance), id, token);
    } finally {
      boolean interrupted = Thread.interrupted(); // it would abort the release
      try {
        lock.release();
      } catch (Exception e) {
        // Curator keeps retrying the delete; the write's outcome stands.
        interrupted |= e instanceof InterruptedException;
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
