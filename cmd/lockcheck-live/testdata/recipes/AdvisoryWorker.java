final class AdvisoryWorker {
    public static void main(String[] args) {
        Worker.serve(Accounts::update, e -> !(e instanceof Accounts.OutcomeUnknown));
    }
}
