import java.net.URI;
import java.time.Duration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;

/**
 * Acquires a lock for a day in a registry whose lease is an hour, and renews it once. The arguments
 * are Redis's address, and whether the renewal passes the lease.
 */
final class OwnLease {
  public static void main(String[] args) {
    var address = URI.create("redis://" + args[0]);
    var connections = new JedisConnectionFactory(
        new RedisStandaloneConfiguration(address.getHost(), address.getPort()),
        JedisClientConfiguration.builder().readTimeout(Duration.ofMinutes(3)).build());
    connections.afterPropertiesSet();
    var registry = new RedisLockRegistry(connections, "locks", Duration.ofHours(1));

    var lease = Duration.ofDays(1);
    registry.obtain("job").lock(lease);
    if (Boolean.parseBoolean(args[1])) {
      registry.renewLock("job", lease);
    } else {
      registry.renewLock("job");
    }
    connections.destroy();
  }
}
