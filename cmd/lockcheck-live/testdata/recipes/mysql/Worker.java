import com.mysql.cj.jdbc.MysqlDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ConcurrentModificationException;
import java.util.NoSuchElementException;
import java.util.Scanner;

/** Runs jobs as TestMySQLRecipes describes. */
final class Worker {
    static final Scanner lines = new Scanner(System.in);

    public static void main(String[] args) {
        while (lines.hasNextLine()) {
            System.out.println(outcome(lines.nextLine().split(" ")));
        }
    }

    static String outcome(String[] job) {
        @SuppressWarnings("serial")
        var db = new MysqlDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                var c = getConnection("root", System.getenv("MYSQL_PWD"));
                c.setAutoCommit(!job[3].equals("manual"));
                return c;
            }
        };
        db.setURL("jdbc:mysql://" + System.getenv("STORAGE_ADDR") + "/test");
        try {
            Accounts.compareAndSet(db, Long.parseLong(job[0]), balance -> {
                System.out.println("read");
                lines.nextLine();
                return balance + Long.parseLong(job[1]);
            });
            return "acknowledged";
        } catch (ConcurrentModificationException e) {
            return "rejected";
        } catch (NoSuchElementException e) {
            return "missing";
        } catch (IllegalStateException e) {
            return "refused";
        } catch (Accounts.OutcomeUnknown e) {
            return "unknown";
        } catch (SQLException e) {
            return "error: " + e.toString().replace('\n', ' ');
        }
    }
}
