import org.redisson.Redisson;
import org.redisson.config.Config;

/** Holds an RLock until standard input closes. Arguments: address, lock name, lease in seconds. */
public class RedissonHolder {
    public static void main(String[] args) throws Exception {
        Config config = new Config().setLockWatchdogTimeout(1000 * Long.parseLong(args[2]));
        config.useSingleServer().setAddress("redis://" + args[0]).setConnectionMinimumIdleSize(1);
        Redisson.create(config).getLock(args[1]).lock();
        System.out.println("held");
        System.in.read();
        System.exit(0);
    }
}
