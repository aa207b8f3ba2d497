import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;

/**
 * Holds a lock twice, waits until the server has removed its idle parent, and holds it again. Prints
 * the sequence number and the czxid of the last two holds. The argument is ZooKeeper's address.
 */
final class CuratorTokens {
  static String hold(CuratorFramework client) throws Exception {
    var lock = new InterProcessMutex(client, "/lock");
    lock.acquire();
    String path = lock.getParticipantNodes().iterator().next();
    long sequence = Long.parseLong(path.substring(path.lastIndexOf('-') + 1));
    long czxid = client.checkExists().forPath(path).getCzxid();
    lock.release();
    return sequence + " " + czxid;
  }

  public static void main(String[] args) throws Exception {
    try (var client = CuratorFrameworkFactory.newClient(args[0], new RetryForever(100))) {
      client.start();
      hold(client);
      String old = hold(client);

      // The server looks for empty containers once a minute.
      long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(10);
      while (client.checkExists().forPath("/lock") != null && System.nanoTime() < deadline) {
        Thread.sleep(200);
      }
      System.out.println(old + " " + hold(client));
    }
  }
}
