// Updates a balance in PostgreSQL under Curator's InterProcessMutex. The
// fencing token is the czxid of the holder's own znode.
//
// Conditions:
// - Every writer uses this lock and these two statements, with autocommit.
// - ZooKeeper keeps its data. A new or restored ensemble issues lower tokens.
// - Against a failover of PostgreSQL, commits wait for a synchronous standby.
//
//   CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
//                          max_token bigint NOT NULL DEFAULT 0);
import java.sql.SQLException;
import java.util.concurrent.CancellationException;
import java.util.function.LongUnaryOperator;
import javax.sql.DataSource;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.KeeperException;

final class Accounts {
  // The read raises max_token too. Otherwise an old holder could still write
  // between the new holder's read and its write.
  static final String READ = "UPDATE accounts SET max_token = ?"
      + " WHERE id = ? AND max_token <= ? RETURNING balance";
  static final String WRITE = "UPDATE accounts SET balance = ?, max_token = ?"
      + " WHERE id = ? AND max_token <= ? RETURNING balance";

  /** After a CancellationException the job wrote nothing; else it may have. */
  static void update(CuratorFramework zk, DataSource db, long id,
      LongUnaryOperator job) throws Exception {
    var lock = new InterProcessMutex(zk, "/accounts/" + id) {
      String znode() { return getLockPath(); } // which is protected
    };
    lock.acquire();
    try {
      var stat = zk.checkExists().forPath(lock.znode());
      if (stat == null) throw new CancellationException("lock lost");
      long token = stat.getCzxid(); // the sequence number can restart at 0
      long balance = fenced(db, READ, token, id, token);
      fenced(db, WRITE, job.applyAsLong(balance), token, id, token);
    } finally {
      try {
        lock.release();
      } catch (KeeperException e) {
        // Curator keeps retrying the delete; the write's outcome stands.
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
