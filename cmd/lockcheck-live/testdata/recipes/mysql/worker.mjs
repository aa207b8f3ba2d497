// Runs jobs as TestMySQLRecipes describes.
import { createInterface } from "node:readline";
import { createPool } from "mysql2/promise";
import { Conflict, NoAccount, OutcomeUnknown, compareAndSet } from "./accounts.mjs";

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const outcomes = { rejected: Conflict, missing: NoAccount, refused: TypeError, unknown: OutcomeUnknown };

for await (const line of lines) {
  const [id, amount, , caller] = line.split(" ");
  const db = createPool({ uri: `mysql://root:${process.env.MYSQL_PWD}@${process.env.STORAGE_ADDR}/test`, connectionLimit: 1 });
  try {
    if (caller === "manual") await db.query("SET autocommit = 0");
    await compareAndSet(db, Number(id), async (balance) => {
      console.log("read");
      await lines.next();
      return balance + BigInt(amount);
    });
    console.log("acknowledged");
  } catch (e) {
    console.log(Object.entries(outcomes).find(([, type]) => e instanceof type)?.[0] ?? `error: ${e}`);
  }
  await db.end();
}
