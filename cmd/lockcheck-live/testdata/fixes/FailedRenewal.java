import java.net.URI;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Jedis;

/**
 * One renewal by A's own task fails. Prints whether the lease is renewed after that. The arguments
 * are Redis's address, and whether the task catches its errors.
 */
final class FailedRenewal {
  public static void main(String[] args) {
    var address = URI.create("redis://" + args[0]);
    var registry = FailedUnlock.registryAt(address);
    boolean catches = Boolean.parseBoolean(args[1]);
    Runnable task = catches ? () -> FailedUnlock.renew(registry) : () -> registry.renewLock("job");

    try (var redis = new Jedis(address, 180_000)) {
      registry.obtain("job").lock();
      FailedUnlock.TIMERS.scheduleWithFixedDelay(task, 20, 20, TimeUnit.MINUTES);

      redis.aclSetUser("default", "-eval", "-evalsha");
      boolean renewedInOutage = FailedUnlock.isRenewed(redis);
      redis.aclSetUser("default", "+@all");
      if (renewedInOutage) {
        throw new IllegalStateException("the renewal did not fail");
      }
      System.out.println(FailedUnlock.isRenewed(redis));
    } finally {
      FailedUnlock.TIMERS.shutdownNow();
    }
  }
}
