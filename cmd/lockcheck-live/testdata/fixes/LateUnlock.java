import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import redis.clients.jedis.Jedis;

/**
 * A unlocks after its lease has ended and B has the lock. Prints whether that freed B's lock, and
 * both tokens. The arguments are Redis's address, the provider, and the acquire and release scripts.
 */
final class LateUnlock {
  static final List<String> KEYS = List.of("job-lock:default:job", "counter");
  static long token;

  static LockProvider ownProvider(Jedis redis, String acquire, String release) {
    return config -> {
      var args = List.of(UUID.randomUUID().toString(), "" + config.getLockAtMostFor().toMillis());
      token = Long.parseLong(redis.eval(acquire, KEYS, args).toString());
      SimpleLock lock = () -> redis.eval(release, KEYS, args);
      return token == 0 ? Optional.empty() : Optional.of(lock);
    };
  }

  public static void main(String[] args) {
    var address = URI.create("redis://" + args[0]);
    var connections = new JedisConnectionFactory(
        new RedisStandaloneConfiguration(address.getHost(), address.getPort()),
        JedisClientConfiguration.builder().readTimeout(Duration.ofMinutes(3)).build());
    connections.afterPropertiesSet();
    try (var redis = new Jedis(address, 180_000)) {
      LockProvider provider = switch (args[1]) {
        case "default" -> new RedisLockProvider(connections);
        case "safeUpdate" -> new RedisLockProvider.Builder(connections).safeUpdate(true).build();
        default -> ownProvider(redis, args[2], args[3]);
      };
      var job = new LockConfiguration(Instant.now().minusSeconds(1), "job", Duration.ofHours(1), Duration.ZERO);
      SimpleLock a = provider.lock(job).orElseThrow();
      long oldToken = token;
      redis.pexpire(KEYS.get(0), 0);
      provider.lock(job).orElseThrow();
      long newToken = token;
      a.unlock();
      System.out.println(provider.lock(job).isPresent() + " " + oldToken + " " + newToken);
    }
  }
}
