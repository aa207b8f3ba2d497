// @ts-check
// A schedule at a glance, to scale in time: the lease, the pause and the two writes.
// Storage lies between the two clients, so their arrows cross nothing.

import { html } from './vendor/preact.js';
import { signs, toneOf } from './outcome.js';
import { formatSeconds } from './time.js';

/** @type {Params} */
const faultNames = { pause: 'paused', freeze: 'frozen' };

/** The steps at which a client first gains and then loses the lock. @param {View} view @param {number} client */
function tenure({ belief }, client) {
  const from = belief.findIndex((row) => row[client].holds);
  const to = belief.findIndex((row, step) => step > from && !row[client].holds);
  return from < 0 ? undefined : { from, to: to < 0 ? belief.length - 1 : to };
}

/** @param {{run: Run, now: number, span: number}} props span is the length of the axis, in seconds */
export function Timeline({ run: { view, moments, writes }, now, span }) {
  const time = (/** @type {number} */ step) => moments[step].seconds;
  const percent = (/** @type {number} */ seconds) => `${(100 * seconds) / span}%`;
  const x = (/** @type {number} */ step) => percent(time(step));
  const later = (/** @type {number} */ step) => (step > now ? 'future' : '');

  /** @param {string} kind @param {{from: number, to: number}} steps @param {string} label */
  const bar = (kind, { from, to }, label) => html`<span class="span ${kind} ${later(from)}"
    style=${{ left: x(from), width: percent(Math.max(0, time(Math.min(to, now)) - time(from))) }}>${label} ${formatSeconds(time(to) - time(from))}</span>`;

  // Each client's most telling write, in the order of arrival.
  const shown = view.clients.flatMap((client) => {
    const own = writes.filter((w) => w.client === client);
    return own.find((w) => toneOf(w) !== 'good') ?? own.at(-1) ?? [];
  }).sort((p, q) => p.step - q.step);
  // The first label ends at its arrow and the second starts at its own, so they cannot overlap.
  const split = shown.length > 0 && `clamp(4.6rem, ${x(shown[0].step)} + .7rem, 100% - .7rem)`;
  const arrivals = shown.map((w, i) => {
    const arrow = i === 0 ? `min(${x(w.step)}, ${split} - .7rem)` : `max(${x(w.step)}, ${split} + .8rem)`;
    return html`<span class="arrow ${w.client === view.clients[0] ? 'down' : 'up'} ${toneOf(w)} ${later(w.step)}" style=${{ left: arrow }}></span>
      <span class="write ${toneOf(w)} ${later(w.step)}" data-client=${w.client} style=${{ left: i === 0 ? `calc(${split} - 5rem)` : `calc(${arrow} - .7rem)` }}>
        ${signs[toneOf(w)]} ${w.token ? `token ${w.token}` : 'write'}</span>`;
  });

  const [a, b] = view.clients;
  const [first, second] = [tenure(view, 0), tenure(view, 1)];
  // When the first client's lease expires, or would have without its release.
  const held = first && moments[first.to - 1];
  const lease = held?.leases?.find((l) => l.client === a);
  const expiry = held && lease ? held.seconds + lease.left / 1e9 : Infinity;
  const ticks = [0, first?.to, second?.from, ...shown.map((w) => w.step)].map((step) => time(step ?? 0)).concat(expiry <= span ? expiry : []).sort((p, q) => p - q)
    .filter((t, i, all) => i === 0 || t - all[i - 1] > span / 7);
  return html`<div class="timeline" aria-hidden="true">
    <b>Lock</b><div>${expiry <= span && html`<span class="expiry" style=${{ left: percent(expiry) }}>lease ends</span>`}
      ${first && bar('holding', first, `${a} holds`)}</div>
    <b>Client ${a}</b><div>${view.pauses.map((p) => bar('paused', p, faultNames[view.steps[p.from - 1].fault ?? '']))}
      ${view.messages.filter((m) => m.late).map((m) => bar('paused', m, 'write delayed'))}</div>
    <b class="tall">Storage</b><div>${arrivals}</div>
    <b>Client ${b}</b><div>${second && html`<span class="span acts ${later(second.from)}" style=${{ left: x(second.from) }}>acquires</span>`}</div>
    <b></b><div class="axis">${ticks.map((t) => html`<span style=${{ left: percent(t) }}>${formatSeconds(t)}</span>`)}</div>
  </div>`;
}
