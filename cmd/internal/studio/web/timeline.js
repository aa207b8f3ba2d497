// @ts-check
// A schedule at a glance, to scale in time: the lease, the pause and the two writes.
// Storage lies between the two clients, so their arrows cross nothing. The engine finds
// the bars, which are those of `lockcheck graph`.

import { html } from './vendor/preact.js';
import { signs, toneOf } from './outcome.js';
import { formatSeconds } from './time.js';

const axisColumns = 32; // characters that fit along the axis on a phone
const maxLeaseRatio = 100; // to the length of the run

/** The intervals of steps in which a client holds the lock. @param {View} view @param {string} client */
function tenures({ belief, clients }, client) {
  const holds = belief.map((row) => row[clients.indexOf(client)].holds);
  return holds.flatMap((on, from) => {
    const to = holds.indexOf(false, from);
    return on && !holds[from - 1] ? { client, from, to: to < 0 ? holds.length - 1 : to } : [];
  });
}

/**
 * The two tenures that a run is about: one that ends while its client still relies on it,
 * or else the first, and the one of another client that follows it.
 * @param {View} view
 */
function handOver(view) {
  const all = view.clients.flatMap((client) => tenures(view, client)).sort((p, q) => p.from - q.from);
  const first = all.find(({ client, to }) => {
    const { believes, holds } = view.belief[to][view.clients.indexOf(client)];
    return believes && !holds;
  }) ?? all.at(0);
  const others = all.filter((t) => t.client !== first?.client);
  return [first, others.find((t) => first && t.from >= first.to) ?? others.at(-1)];
}

/**
 * The length of an axis that fits a run and its leases, in seconds; 0 if no time passes. It leaves out
 * the end of a lease that would dwarf the run, such as an idle timeout of hours.
 * @param {Run} run
 */
export function spanOf({ bars = [], moments }) {
  const length = moments.at(-1)?.seconds ?? 0;
  const expiries = bars.map((bar) => bar.due ?? 0).filter((due) => length === 0 || due <= maxLeaseRatio * length);
  return 1.15 * Math.max(length, ...expiries);
}

/** @param {{run: Run, now: number, span: number}} props span is the length of the axis, in seconds */
export function Timeline({ run: { view, moments, writes, bars = [], waits = [], jump }, now, span }) {
  const time = (/** @type {number} */ step) => moments[step].seconds;
  const percent = (/** @type {number} */ seconds) => `${(100 * seconds) / span}%`;
  const x = (/** @type {number} */ step) => percent(time(step));
  const later = (/** @type {number} */ step) => (step > now ? 'future' : '');

  const [first, second] = handOver(view);
  const a = first?.client ?? view.clients[0];
  const b = second?.client ?? view.clients.find((client) => client !== a);
  /** @param {string} kind @param {string} [client] */
  const barsOf = (kind, client) => bars.filter((bar) => bar.kind === kind && view.parties[bar.lane].name === client);
  // A bar grows as the run is played. It has one of its two shortest labels.
  const draw = (/** @type {Bar} */ { kind, from, start, end, labels }) => html`<span class="span ${kind} ${later(from)}" title=${labels[0]}
    style=${{ left: percent(start), width: percent(Math.max(0, Math.min(end, time(now)) - start)) }}>${labels.slice(-2).find((l) => l.length <= (axisColumns * (end - start)) / span) ?? labels.at(-1)}</span>`;

  // A wait is short, so its label follows it.
  const drawWait = (/** @type {Bar} */ { track, from, start, end }) => html`<span class="wait ${later(from)}"
    style=${{ left: percent(start), width: percent(end - start) }}><i>${track} ${formatSeconds(end - start)}</i></span>`;

  // Each client's most telling write, in the order of arrival.
  const shown = [a, b].flatMap((client) => {
    const own = writes.filter((w) => w.client === client);
    return own.find((w) => toneOf(w) !== 'good') ?? own.at(-1) ?? [];
  }).sort((p, q) => p.step - q.step);
  // A label starts at its arrow, but the first moves left as far as it would overlap the second.
  const split = shown.length > 0 && `clamp(4.6rem, ${x(shown[0].step)} + .7rem, 100% - .7rem)`;
  const arrows = shown.map((w, i) => (i === 0 ? `min(${x(w.step)}, ${split} - .7rem)` : `max(${x(w.step)}, ${split} + .8rem)`));
  const arrivals = shown.map((w, i) => {
    const left = arrows[i + 1] ? `min(${arrows[i]} - .7rem, ${arrows[i + 1]} - 5.8rem)` : `calc(${arrows[i]} - .7rem)`;
    return html`<span class="arrow ${w.client === a ? 'down' : 'up'} ${toneOf(w)} ${later(w.step)}" style=${{ left: arrows[i] }}></span>
      <span class="write ${toneOf(w)} ${later(w.step)}" data-client=${w.client} style=${{ left }}>
        ${signs[toneOf(w)]} ${w.token ? `token ${w.token}` : 'write'}</span>`;
  });

  // A clock jump takes no time, so it has a mark instead of a bar. Jumps at the same time share one.
  const jumps = view.steps.filter((step) => step.fault === 'clock-jump').map((step) => step.number).concat(jump?.step ?? []);
  const jumpMarks = jumps.flatMap((step) => {
    const together = jumps.filter((other) => time(other) === time(step));
    if (step !== together[0]) return [];
    const label = together.length > 1 ? `${together.length} jumps` : 'jump';
    return html`<span class="span fault jump ${later(step)}" style=${{ left: x(step) }}>${label}</span>`;
  });

  // When the first client's lease expires, or would have without its release.
  const leases = barsOf('lease', a).filter((bar) => !first || bar.from <= first.to);
  const expiry = leases.at(-1)?.due ?? Infinity;
  const term = leases.at(0)?.track ?? 'lease'; // or a session, or the timeout of a lock without a lease
  const ticks = [0, first?.to, second?.from, ...shown.map((w) => w.step)].map((step) => time(step ?? 0)).concat(expiry <= span ? expiry : []).sort((p, q) => p - q)
    .filter((t, i, all) => i === 0 || t - all[i - 1] > span / 7);
  return html`<div class="timeline" aria-hidden="true">
    <b>${a}’s ${term}</b><div>${expiry <= span && html`<span class="expiry" style=${{ left: percent(expiry) }}>${term} ends</span>`}
      ${leases.map(draw)}</div>
    ${jumps.length > 0 && html`<b>Clocks</b><div>${jumpMarks}</div>`}
    <b>Client ${a}</b><div>${barsOf('fault', a).map(draw)}${waits.map(drawWait)}</div>
    <b class="tall">Storage</b><div>${arrivals}</div>
    <b>Client ${b}</b><div>${barsOf('fault', b).map(draw)}
      ${second && html`<span class="span acts ${later(second.from)}" style=${{ left: x(second.from) }}>acquires</span>`}</div>
    <b></b><div class="axis">${ticks.map((t) => html`<span style=${{ left: percent(t) }}>${formatSeconds(t)}</span>`)}</div>
  </div>`;
}
