import java.util.Scanner;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.config.Config;

/** Redisson's RLock with its watchdog, which never tells a holder of a loss. Needs --target redis. */
public class RedissonLock {
    public static void main(String[] args) {
        Config config = new Config().setLockWatchdogTimeout(Long.parseLong(System.getenv("LOCK_TTL_MS"))).setNettyThreads(2);
        config.useSingleServer().setAddress("redis://" + System.getenv("LOCK_ADDR")).setConnectionMinimumIdleSize(1);
        RLock lock = Redisson.create(config).getLock(System.getenv("LOCK_NAME"));
        Scanner lines = new Scanner(System.in);
        try {
            System.out.println("ready");
            lines.nextLine();
            lock.lock();
            System.out.println("acquired");
            lines.nextLine();
            lock.unlock();
            System.out.println("released");
        } catch (RuntimeException e) {
            e.printStackTrace();
            System.exit(1); // Redisson's threads would keep the process alive
        }
        System.exit(0);
    }
}
