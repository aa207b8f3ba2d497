import java.util.Arrays;

final class AdvisoryWorker {
    public static void main(String[] args) {
        Worker.serve(Accounts::update, e -> Arrays.stream(e.getStackTrace()).noneMatch(frame -> frame.getMethodName().equals("commit")));
    }
}
