import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import redis.clients.jedis.Jedis;

/**
 * A's unlock() throws. Prints whether its lease is renewed before that, and after. The arguments
 * are Redis's address, and who renews: the registry's "scheduler", or A's "own" task.
 */
final class FailedUnlock {
  /** It gets no thread, so its tasks stay in the queue, even one that is due at once. */
  static final ScheduledThreadPoolExecutor TIMERS = new ScheduledThreadPoolExecutor(1, task -> null);

  /** Runs the scheduled tasks at once, so that load does not matter. */
  static boolean isRenewed(Jedis redis) {
    redis.expire("locks:job", 600);
    List.copyOf(TIMERS.getQueue()).forEach(Runnable::run);
    return redis.ttl("locks:job") > 600;
  }

  static RedisLockRegistry registryAt(URI address) {
    var connections = new JedisConnectionFactory(
        new RedisStandaloneConfiguration(address.getHost(), address.getPort()),
        JedisClientConfiguration.builder().readTimeout(Duration.ofMinutes(3)).build());
    connections.afterPropertiesSet();
    return new RedisLockRegistry(connections, "locks", Duration.ofHours(1).toMillis());
  }

  /** The task that the fix describes. */
  static void renew(RedisLockRegistry registry) {
    try {
      registry.renewLock("job");
    } catch (RuntimeException error) {
      System.err.println("the renewal failed: " + error);
    }
  }

  public static void main(String[] args) {
    var address = URI.create("redis://" + args[0]);
    var registry = registryAt(address);
    boolean ownTask = args[1].equals("own");
    if (!ownTask) {
      registry.setRenewalTaskScheduler(new ConcurrentTaskScheduler(TIMERS));
    }

    try (var redis = new Jedis(address, 180_000)) {
      Lock lock = registry.obtain("job");
      lock.lock();
      ScheduledFuture<?> task = null;
      if (ownTask) {
        task = TIMERS.scheduleWithFixedDelay(() -> renew(registry), 20, 20, TimeUnit.MINUTES);
      }
      boolean before = isRenewed(redis);

      if (ownTask) {
        task.cancel(false);
      }
      redis.aclSetUser("default", "-eval", "-evalsha");
      try {
        lock.unlock();
      } catch (DataAccessException expected) {
        redis.aclSetUser("default", "+@all");
        System.out.println(before + " " + isRenewed(redis));
      }
    } finally {
      TIMERS.shutdownNow();
    }
  }
}
