// Holds the key "lock" with node-redlock. The arguments are a mode, the lease in ms, the library's
// settings as JSON, and the nodes.
//
//   extend  extends the lock for each line of input, and prints whether that succeeded
//   extend-first  does the same, but always with the lock that acquire() returned
//   using   runs an endless job in using(), on a simulated clock. Each line of input advances that by
//           so many ms. It then prints the job's state, and the time in ms until the library's timer.
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setImmediate } from "node:timers/promises";
import { Redis } from "ioredis";
// @ts-expect-error The package does not export its types.
import Redlock from "redlock";

const [mode, leaseText, settings, ...addresses] = process.argv.slice(2);
const lease = Number(leaseText);
const nodes = addresses.map((address) => new Redis(`redis://${address}`));
await Promise.all(nodes.map((node) => once(node, "ready")));
const redlock = new Redlock(nodes, JSON.parse(settings));

async function extendOnRequest() {
  let lock = await redlock.acquire(["lock"], lease);
  console.log(true);
  for await (const _ of createInterface({ input: process.stdin })) {
    try {
      const extended = await lock.extend(lease);
      lock = mode === "extend" ? extended : lock;
      console.log(true);
    } catch {
      console.log(false);
    }
  }
}

/** Returns a function that waits until no script is in flight. */
function watchScripts() {
  let inFlight = 0;
  for (const node of nodes) {
    for (const command of /** @type {const} */ (["eval", "evalsha"])) {
      /** @type {(...args: any[]) => Promise<unknown>} */
      const send = node[command].bind(node);
      /** @param {unknown[]} args */
      const counted = (...args) => {
        inFlight++;
        return send(...args).finally(() => inFlight--);
      };
      Object.assign(node, { [command]: counted });
    }
  }
  return async () => {
    do await setImmediate();
    while (inFlight > 0);
  };
}

async function useOnSimulatedClock() {
  let now = 0;
  /** @type {{due: number, fire: () => void} | undefined} The library has one at a time. */
  let timer;
  /** @param {() => void} fire @param {number} delay */
  const setTimeout = (fire, delay) => (timer = { due: now + Math.max(0, delay), fire });
  Object.assign(globalThis, { setTimeout });
  Date.now = () => now;
  Math.random = () => 0.9999; // the longest sleep between attempts
  const responses = watchScripts();

  let state = "waiting";
  /** @param {AbortSignal} signal */
  function job(signal) {
    state = "working";
    signal.addEventListener("abort", () => (state = "aborted"));
    return new Promise(() => {});
  }
  redlock.using(["lock"], lease, job).catch(() => (state = "gave-up"));

  async function report() {
    await responses();
    console.log(state, timer ? timer.due - now : -1);
  }
  await report();
  for await (const line of createInterface({ input: process.stdin })) {
    now += Number(line);
    if (timer && timer.due <= now) {
      const { fire } = timer;
      timer = undefined;
      fire();
    }
    await report();
  }
}

await (mode === "using" ? useOnSimulatedClock() : extendOnRequest());
process.exit(0);
