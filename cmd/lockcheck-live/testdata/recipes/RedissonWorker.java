import java.time.Duration;
import java.util.HashMap;
import java.util.concurrent.CancellationException;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

final class RedissonWorker {
    public static void main(String[] args) {
        var clients = new HashMap<Duration, RedissonClient>();
        Worker.serve((db, id, lease, job) -> Accounts.update(clients.computeIfAbsent(lease, RedissonWorker::connect), db, id, job),
            CancellationException.class::isInstance);
    }

    static RedissonClient connect(Duration lease) {
        var config = new Config().setLockWatchdogTimeout(lease.toMillis()).setNettyThreads(2);
        config.useSingleServer().setAddress("redis://" + System.getenv("LOCK_ADDR")).setTimeout((int) lease.toMillis())
            .setConnectionMinimumIdleSize(1).setSubscriptionConnectionMinimumIdleSize(0).setPingConnectionInterval(0);
        return Redisson.create(config);
    }
}
