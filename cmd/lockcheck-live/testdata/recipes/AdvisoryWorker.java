final class AdvisoryWorker {
    public static void main(String[] args) {
        Worker.serve(wait -> Accounts.maxWait = wait,
            Accounts::update, e -> !(e instanceof Accounts.OutcomeUnknown));
    }
}
