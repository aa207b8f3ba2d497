import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import org.redisson.api.RedissonClient;

final class RedissonWorker {
    public static void main(String[] args) {
        var clients = new ConcurrentHashMap<Duration, RedissonClient>();
        Worker.serve(wait -> Accounts.maxWait = wait,
            (db, id, lease, job) -> Accounts.update(clients.computeIfAbsent(lease, Worker::redisson), db, id, job),
            CancellationException.class::isInstance);
    }
}
