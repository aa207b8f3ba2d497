import java.sql.SQLException;
import org.sqlite.SQLiteDataSource;

/** Updates a row during another job's first attempt, and fails unless both updates are stored. */
final class SqliteConflict {
    public static void main(String[] args) throws SQLException {
        var db = new SQLiteDataSource();
        db.setUrl("jdbc:sqlite:accounts.db");
        try (var c = db.getConnection(); var sql = c.createStatement()) {
            sql.execute("CREATE TABLE accounts AS SELECT 1 AS id, 0 AS balance, 0 AS version");
            Accounts.compareAndSet(db, 1, balance -> {
                try {
                    if (balance == 0) Accounts.compareAndSet(db, 1, other -> other + 2);
                } catch (SQLException e) {
                    throw new AssertionError("the first job blocks the second", e);
                }
                return balance + 1;
            });
            if (!sql.executeQuery("SELECT 1 FROM accounts WHERE balance = 3").next()) {
                throw new AssertionError("an update was lost");
            }
        }
    }
}
