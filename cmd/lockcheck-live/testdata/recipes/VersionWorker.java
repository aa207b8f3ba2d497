import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.redisson.api.RedissonClient;

final class VersionWorker {
    static Duration maxWait;

    public static void main(String[] args) {
        var clients = new ConcurrentHashMap<Duration, RedissonClient>();
        Worker.serve(wait -> maxWait = wait, (db, id, lease, job) -> {
            var lock = clients.computeIfAbsent(lease, Worker::redisson).getLock("account:" + id);
            if (!lock.tryLockAsync(maxWait.toMillis(), TimeUnit.MILLISECONDS).toCompletableFuture().join()) {
                throw new TimeoutException();
            }
            try {
                Accounts.compareAndSet(db, id, job);
            } finally {
                lock.unlockAsync().toCompletableFuture().exceptionally(lost -> null).join();
            }
        }, ConcurrentModificationException.class::isInstance);
    }
}
