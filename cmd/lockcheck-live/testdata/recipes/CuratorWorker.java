import java.util.concurrent.CancellationException;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;

final class CuratorWorker {
    public static void main(String[] args) throws InterruptedException {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("LOCK_ADDR"), 180_000, 180_000, new RetryForever(10));
        zk.start();
        zk.blockUntilConnected();
        Worker.serve(wait -> Accounts.maxWait = wait,
            (db, id, lease, job) -> Accounts.update(zk, db, id, job), CancellationException.class::isInstance);
    }
}
