import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A holds a lock in PostgreSQL for two leases, on a simulated clock, and pauses when a renewal is
 * due. Prints "rejected" if ShedLock throws, and otherwise whether B then gets the lock: "kept" or
 * "lost". The arguments are the database's address, the provider ("plain" or "keep-alive"), and in
 * ms lockAtMostFor, lockAtLeastFor and the pause.
 */
final class KeepAlive {
  static Instant now = Instant.parse("2001-01-01T00:00:00Z");
  static Instant due = Instant.MAX;
  static Duration interval;
  static Runnable renewal;

  /** It gets no thread, and only records the renewals. */
  static final class Timer extends ScheduledThreadPoolExecutor {
    Timer() {
      super(1, task -> null);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
      renewal = task;
      due = now.plus(delay, unit.toChronoUnit());
      interval = Duration.of(period, unit.toChronoUnit());
      return super.schedule(task, delay, unit);
    }
  }

  static void setTime(Instant time) {
    now = time;
    ClockProvider.setClock(Clock.fixed(now, ZoneOffset.UTC));
  }

  static Duration millis(String text) {
    return Duration.ofMillis(Long.parseLong(text));
  }

  public static void main(String[] args) {
    var db = new PGSimpleDataSource();
    db.setURL("jdbc:postgresql://" + args[0] + "/postgres?sslmode=disable");
    db.setUser("postgres");
    db.setPassword(System.getenv("PGPASSWORD"));
    var plain = new JdbcTemplateLockProvider(db);
    LockProvider provider = args[1].equals("plain") ? plain : new KeepAliveLockProvider(plain, new Timer());
    Duration lease = millis(args[2]);

    setTime(now);
    try {
      provider.lock(new LockConfiguration(now, "job", lease, millis(args[3]))).orElseThrow();
    } catch (IllegalArgumentException e) {
      System.out.println("rejected");
      return;
    }

    Instant end = now.plus(lease.multipliedBy(2));
    while (due.isBefore(end)) {
      setTime(due);
      renewal.run();
      due = due.plus(interval);
    }
    setTime((due.equals(Instant.MAX) ? end : due).plus(millis(args[4])));
    boolean lost = new JdbcTemplateLockProvider(db).lock(new LockConfiguration(now, "job", lease, Duration.ZERO)).isPresent();
    System.out.println(lost ? "lost" : "kept");
  }
}
