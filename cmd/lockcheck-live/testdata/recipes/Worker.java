import java.io.FileInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.NoSuchElementException;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Runs jobs as recipeWorker in recipe_trials_ci_test.go describes. */
final class Worker {
    interface Recipe {
        void update(DataSource db, long id, Duration lease, LongUnaryOperator job) throws Exception;
    }

    static final String ACTIVE_TRANSACTION = "25001";
    static final Scanner lines = new Scanner(System.in);
    static final PGSimpleDataSource direct = new PGSimpleDataSource();
    // By default, Tomcat's pool neither rolls back nor resets a returned connection.
    static final org.apache.tomcat.jdbc.pool.DataSource pool = new org.apache.tomcat.jdbc.pool.DataSource();

    static void serve(Consumer<Duration> setMaxWait, Recipe recipe, Predicate<Exception> isRejection) {
        direct.setURL("jdbc:postgresql://" + System.getenv("STORAGE_ADDR") + "/postgres?sslmode=disable");
        direct.setUser("postgres");
        direct.setPassword(System.getenv("PGPASSWORD"));
        pool.setDataSource(direct);
        pool.setMaxActive(2);
        pool.setDefaultTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        Thread main = Thread.currentThread();
        new Thread(() -> forwardCancellations(main)).start();
        while (lines.hasNextLine()) {
            String[] job = lines.nextLine().split(" ");
            Thread.interrupted(); // clears the previous call's cancellation
            setMaxWait.accept(Duration.ofMillis(job[3].matches("impatient|hasty") ? 200 : 45_000));
            try {
                run(recipe, Long.parseLong(job[0]), Long.parseLong(job[1]), Duration.ofMillis(Long.parseLong(job[2])), job[3]);
                System.out.println("acknowledged");
            } catch (Exception e) {
                System.out.println(outcome(e, isRejection));
            } catch (AssertionError e) {
                e.printStackTrace();
                break;
            }
        }
        System.exit(0); // the clients' threads would keep the process alive
    }

    static void forwardCancellations(Thread main) {
        try (var requests = new FileInputStream("/dev/fd/3")) {
            while (requests.read() >= 0) {
                main.interrupt();
                System.out.println("cancelled");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String outcome(Exception e, Predicate<Exception> isRejection) {
        if (e instanceof TimeoutException) return "busy";
        if (e instanceof NoSuchElementException) return "missing";
        if (e instanceof ArithmeticException) return "thrown";
        if (e.getClass() == IllegalStateException.class) return "refused";
        if (e instanceof SQLException s && ACTIVE_TRANSACTION.equals(s.getSQLState())) return "refused";
        return isRejection.test(e) ? "rejected" : "unknown: " + e.toString().replace('\n', ' ');
    }

    static void run(Recipe recipe, long id, long amount, Duration lease, String caller) throws Exception {
        LongUnaryOperator job = balance -> {
            switch (caller) {
                case "throws" -> throw new ArithmeticException("insufficient funds");
                case "cancelled" -> Thread.currentThread().interrupt();
                case "threads" -> { }
                default -> {
                    System.out.println("read");
                    lines.nextLine();
                }
            }
            return balance + amount;
        };
        if (caller.matches("fresh|hasty")) {
            recipe.update(direct, id, lease, job);
            return;
        }
        boolean autoCommit = !caller.equals("manual") && !caller.equals("transaction");
        eachConnection(c -> {
            c.setAutoCommit(autoCommit);
            if (caller.equals("transaction")) c.createStatement().execute("SELECT 1");
        });
        Callable<Void> call = () -> {
            recipe.update(pool, id, lease, job);
            return null;
        };
        try {
            if (caller.equals("threads")) {
                for (var done : Executors.newFixedThreadPool(4).invokeAll(Collections.nCopies(8, call))) done.get();
            } else {
                if (caller.equals("ended")) Thread.currentThread().interrupt();
                call.call();
            }
        } finally {
            if (Thread.interrupted() != caller.equals("cancelled") && !caller.equals("ended")) {
                throw new AssertionError("the interrupt was lost");
            }
            eachConnection(c -> {
                if (c.getAutoCommit() != autoCommit || c.getTransactionIsolation() != Connection.TRANSACTION_REPEATABLE_READ) {
                    throw new AssertionError("the connection was not restored");
                }
                if (!autoCommit) c.rollback();
            });
        }
    }

    interface ConnectionAction {
        void apply(Connection c) throws SQLException;
    }

    static void eachConnection(ConnectionAction action) throws SQLException {
        try (var first = pool.getConnection(); var second = pool.getConnection()) {
            action.apply(first);
            action.apply(second);
        }
    }

    static RedissonClient redisson(Duration lease) {
        var config = new Config().setLockWatchdogTimeout(lease.toMillis()).setNettyThreads(2);
        config.useSingleServer().setAddress("redis://" + System.getenv("LOCK_ADDR")).setTimeout((int) lease.toMillis())
            .setConnectionMinimumIdleSize(1).setSubscriptionConnectionMinimumIdleSize(0).setPingConnectionInterval(0);
        return Redisson.create(config);
    }
}
