// Runs jobs as recipeWorker in recipe_trials_ci_test.go describes.
import { createInterface } from "node:readline";
import { Redis } from "ioredis";
import pg from "pg";
// @ts-expect-error The package does not export its types.
import Redlock from "redlock";
import { Conflict, NoAccount, NotAcquired, update } from "./accounts.mjs";

const redlock = new Redlock([new Redis(`redis://${process.env.LOCK_ADDR}`)], { retryCount: 0 });
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const newPool = () => new pg.Pool({ max: 2 }).on("error", () => {});
const shared = newPool();
const outcomes = { rejected: Conflict, busy: NotAcquired, missing: NoAccount, refused: TypeError, thrown: RangeError };

/** @param {string} line */
async function run(line) {
  const [id, amount, lease, caller] = line.split(" ");
  /** @param {bigint} balance */
  async function job(balance) {
    if (caller === "throws") throw new RangeError("insufficient funds");
    if (caller === "cancelled") AbortSignal.abort().throwIfAborted();
    if (caller !== "threads") {
      console.log("read");
      await lines.next();
    }
    return balance + BigInt(amount);
  }
  const acquire = () => redlock.acquire([`account:${id}`], Number(lease), { retryCount: -1, retryDelay: 10, retryJitter: 5 });
  /** @param {pg.Pool} db */
  const call = (db) => update(acquire, db, Number(id), job, caller === "impatient" ? 200 : 45_000);
  if (caller === "threads") {
    await Promise.all([1, 2, 3, 4].map(() => call(shared).then(() => call(shared))));
  } else if (caller === "careless") {
    // @ts-expect-error The acquire() of redis-semaphore returns nothing either.
    await update(async () => {}, shared, Number(id), job);
  } else if (caller === "fresh") {
    const db = newPool();
    await call(db).finally(() => db.end());
  } else if (caller === "manual" || caller === "transaction") { // the same in node-postgres
    const client = await shared.connect();
    await client.query("BEGIN");
    // @ts-expect-error A caller without type checks can do this.
    await call(client).finally(() => client.release(true));
  } else {
    await call(shared);
  }
}

for await (const line of lines) {
  try {
    await run(line);
    console.log("acknowledged");
  } catch (e) {
    console.log(Object.entries(outcomes).find(([, type]) => e instanceof type)?.[0] ?? `unknown: ${e}`);
  }
}
process.exit(0); // the clients' sockets would keep the process alive
