import java.time.Duration;
import java.util.Scanner;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Runs jobs as recipeWorker in recipe_trials_ci_test.go describes. */
final class Worker {
    interface Recipe {
        void update(DataSource db, long id, Duration lease, LongUnaryOperator job) throws Exception;
    }

    static void serve(Recipe recipe, Predicate<Exception> isRejection) {
        var db = new PGSimpleDataSource();
        db.setURL("jdbc:postgresql://" + System.getenv("STORAGE_ADDR") + "/postgres?sslmode=disable");
        db.setUser("postgres");
        db.setPassword(System.getenv("PGPASSWORD"));
        var lines = new Scanner(System.in);
        while (lines.hasNextLine()) {
            String[] job = lines.nextLine().split(" ");
            try {
                recipe.update(db, Long.parseLong(job[0]), Duration.ofMillis(Long.parseLong(job[2])), balance -> {
                    System.out.println("read");
                    lines.nextLine();
                    return balance + Long.parseLong(job[1]);
                });
                System.out.println("acknowledged");
            } catch (Exception e) {
                System.out.println(isRejection.test(e) ? "rejected" : "unknown: " + e.toString().replace('\n', ' '));
            }
        }
        System.exit(0); // the clients' threads would keep the process alive
    }
}
