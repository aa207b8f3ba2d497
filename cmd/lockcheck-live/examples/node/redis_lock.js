// SET NX and a script that compares and deletes, with ioredis. Needs --target redis.
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";

const { LOCK_ADDR, LOCK_NAME = "", LOCK_TTL_MS } = process.env;
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const redis = new Redis(`redis://${LOCK_ADDR}`);
const id = randomUUID();
const ttl = Number(LOCK_TTL_MS);

console.log("ready");
await lines.next();
let until = Date.now() + ttl;
while (!(await redis.set(LOCK_NAME, id, "PX", ttl, "NX"))) {
  await sleep(50);
  until = Date.now() + ttl;
}
console.log(`acquired until=${until}`);
await lines.next();
await redis.eval("return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1])", 1, LOCK_NAME, id);
console.log("released");
process.exit(0);
