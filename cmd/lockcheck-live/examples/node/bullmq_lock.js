// The lock is one BullMQ job, and its holder the worker that runs it. Needs --target redis.
import { createInterface } from "node:readline";
import { Queue, Worker } from "bullmq";

const { LOCK_ADDR = "", LOCK_NAME = "", LOCK_TTL_MS } = process.env;
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const [host, port] = LOCK_ADDR.split(":");
const connection = { host, port: Number(port) };
const queue = new Queue(LOCK_NAME, { connection });

/** @type {import("bullmq").Processor} */
async function hold(job, token) {
  console.log("acquired");
  await lines.next();
  await job.moveToWait(token).catch((error) => {
    console.error(error);
    process.exit(1);
  });
  console.log("released");
  process.exit(0);
}

const options = { connection, autorun: false, lockDuration: Number(LOCK_TTL_MS), stalledInterval: 50, maxStalledCount: 100 };
const worker = new Worker(LOCK_NAME, hold, options);
worker.on("lockRenewalFailed", () => console.log("lost"));
await worker.waitUntilReady();
console.log("ready");
await lines.next();
await queue.add("job", {}, { jobId: "first" }); // added only once
await worker.run();
