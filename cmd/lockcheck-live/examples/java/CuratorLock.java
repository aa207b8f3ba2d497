import java.util.Scanner;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;

/** Curator's InterProcessMutex, given up as soon as the connection is. Needs --target zookeeper. */
public class CuratorLock {
    private static volatile boolean expired;

    public static void main(String[] args) throws Exception {
        int session = Integer.parseInt(System.getenv("LOCK_TTL_MS"));
        try (CuratorFramework client = CuratorFrameworkFactory.newClient(System.getenv("LOCK_ADDR"), session, session, new RetryForever(100))) {
            client.getConnectionStateListenable().addListener((source, state) -> {
                if (state == ConnectionState.LOST) {
                    expired = true;
                }
                if (!state.isConnected()) {
                    System.out.println("lost");
                }
            });
            client.start();
            client.blockUntilConnected();
            InterProcessMutex lock = new InterProcessMutex(client, "/" + System.getenv("LOCK_NAME"));
            Scanner lines = new Scanner(System.in);
            System.out.println("ready");
            lines.nextLine();
            lock.acquire();
            while (expired) { // the lock may belong to the old session
                expired = false;
                lock.release();
                lock.acquire();
            }
            lock.acquire(); // re-enter
            lock.release(); // only the inner hold may end
            System.out.println("acquired");
            if (!client.getZookeeperClient().isConnected() || expired) { // the listener may have run before that line
                System.out.println("lost");
            }
            lines.nextLine();
            lock.release();
            System.out.println("released");
        }
    }
}
