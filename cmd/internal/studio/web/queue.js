// @ts-check
// The queue inspector: the entries below the lock's node, who watches whom, how
// long each session lives, and whom a hand-over wakes. Beside it the herd: the
// same lock where everybody watches everything.

import { html, useLayoutEffect, useState } from './vendor/preact.js';
import { Extras, changer } from './extras.js';
import { Fencing } from './fields.js';
import { fresh } from './hooks.js';
import { inPageWords } from './labels.js';
import { Lanes } from './lanes.js';
import { LessonLink } from './lessons.js';
import { outcomeOf } from './outcome.js';
import { Pane } from './pane.js';
import { Choice, OutOfDate, Placeholder } from './parts.js';
import { Controls, stepText, usePlayer } from './player.js';
import { useResult } from './results.js';
import { ProtocolPicker } from './settings.js';
import { useShare } from './share.js';
import { checkRequest, coversSchedule, initial, only, paramOf, pastLease, protocolOf, runRequest, valueOf, withFaults, withLock, withParams, withSchedule } from './state.js';
import { durationOf, formatNanos, spaced } from './time.js';
import { Advice, Unplayable, VerdictBar, evidenceOf, useCheck, useShown } from './verdict.js';

/** @param {Protocol} protocol */
const isQueue = (protocol) => protocol.scripted && protocol.family === 'queue';

const crowd = 4; // the most clients that a model has

/** @param {State} state @param {Params} change @returns {State} */
const withValues = (state, change) => ({ ...state, params: { ...state.params, ...change } });

/** Spells out the number of clients, which is larger here than the lock's default. @param {State} state @param {Protocol} protocol */
const crowded = (state, protocol) => withValues(state, { clients: protocol.fixed.clients ?? state.params.clients ?? String(crowd) });

/** Only a pause has a length, so only its check uses durations. @param {string} stop */
const timingOf = (stop) => (stop === 'pause' ? 'bounded' : 'any');

/** A pause that outlasts the session. @param {State} state @param {Protocol} protocol */
const longPause = (state, protocol) => durationOf(pastLease(state, protocol));

/** @param {TabProps & {protocol: Protocol}} props */
function Toolbar(props) {
  const { state, catalog, onState, protocol } = props;
  const change = changer(props);
  const stop = ['pause', 'crash'].includes(state.stop) ? state.stop : 'none';
  const pause = stop === 'pause' ? state.for : longPause(state, protocol);
  const controls = withFaults({ ...state, params: only(state.params, ['clients', 'guard']), stop, jump: '', timing: timingOf(stop), properties: [] }, []);
  const pick = (/** @type {string} */ name) => {
    const picked = protocolOf(catalog, name);
    const next = crowded(withLock(controls, picked), picked);
    change('lock', { ...next, for: longPause(next, picked) });
  };
  const sizes = [...new Set([state.params.clients, '2', '3', '4'])].sort().map((clients) => [clients, Number(clients) - 1]);
  return html`<div class="toolbar">
    <${ProtocolPicker} protocols=${catalog.protocols.filter(isQueue)} value=${protocol.name} onPick=${pick} />
    <div class="narrow"><${Choice} legend="Clients that wait" name="clients" value=${state.params.clients} options=${sizes}
      onPick=${(/** @type {string} */ clients) => change('clients', withParams(state, catalog, { clients }))} /></div>
    <div class="wide"><${Choice} legend="The holder" name="stop" value=${stop} options=${[['none', 'Releases'], ['pause', `Pauses for ${spaced(pause)}`], ['crash', 'Crashes']]}
      onPick=${(/** @type {string} */ next) => change('fault', withSchedule(state, protocol, { stop: next, for: pause, timing: timingOf(next) }))} /></div>
    <div class="narrow"><${Fencing} ...${{ state, protocol }} onPick=${(/** @type {string} */ guard) => change('fencing', withParams(state, catalog, { guard }))} /></div>
    <${Extras} ...${{ state, catalog, onState, controls }} />
  </div>`;
}

/**
 * Checks the settings with as many of their clients as the engine can decide.
 * @param {Backend} backend @param {State} state @param {Protocol} protocol
 */
function useLargestCheck(backend, state, protocol) {
  const chosen = Number(state.params.clients);
  const fewest = protocol.fixed.clients ? chosen : 2;
  // With a guard no violation ends the search early, and a pause among four clients exceeds the engine's limit.
  const isHopeless = state.stop === 'pause' && valueOf(state, protocol, 'guard') !== 'none' && chosen === crowd;
  const most = isHopeless ? chosen - 1 : chosen;

  const key = JSON.stringify(checkRequest(state, protocol));
  const [reduced, setReduced] = useState({ key: '', clients: 0 });
  const clients = reduced.key === key ? reduced.clients : most;
  const request = checkRequest(withValues(state, { clients: String(clients) }), protocol);
  const check = useCheck(backend, request);

  const result = fresh(check.query);
  const isTooLarge = result?.verdict === 'incomplete' && result.result.limit !== undefined && clients > fewest;
  useLayoutEffect(() => {
    if (isTooLarge) setReduced({ key, clients: clients - 1 });
  }, [isTooLarge, key, clients]);
  return { check: isTooLarge ? { ...check, stale: true, current: false } : check, request, clients, isReduced: clients < chosen };
}

/** @param {TabProps} props */
export function QueueTab(props) {
  const { backend, state: linked, catalog, onState, openTab } = props;
  const opened = isQueue(protocolOf(catalog, linked.protocol)) ? linked : initial(catalog, 'queue');
  const protocol = protocolOf(catalog, opened.protocol);
  const state = crowded(opened, protocol);
  const schedule = useResult(backend, 'run', runRequest(state, protocol));
  const { check, request, clients, isReduced } = useLargestCheck(backend, state, protocol);
  const { run, isFound, stale, ...shown } = useShown(schedule, check);
  const hasHerd = Boolean(paramOf(protocol, 'watch')) && valueOf(state, protocol, 'watch') !== 'parent' && !shown.unplayable;
  const herdRequest = hasHerd ? runRequest(withValues(state, { watch: 'parent' }), protocol) : null;
  const herd = useResult(backend, 'run', herdRequest);
  const player = useQueuePlayer(run, state.step, (step) => onState({ ...state, step }), { stale, selected: true, isFound });
  useShare({ check: request, current: check.current && !stale, hasRun: Boolean(run), run: isFound || !run ? undefined : runRequest(state, protocol) });

  const fails = run !== undefined && outcomeOf(run).tone === 'bad';
  const evidence = { ...evidenceOf(check), excluded: !coversSchedule(state, protocol), clients: isReduced ? clients : undefined };
  const title = isFound ? 'Counterexample' : hasHerd ? 'Each watches its predecessor' : 'This schedule';
  const herdPane = hasHerd && (herd.result
    ? html`<${Herd} key=${JSON.stringify(herdRequest)} run=${herd.result} stale=${herd.stale} />`
    : herd.busy && html`<${Placeholder} what="Playing the thundering herd" />`);
  return html`<p class="intro">Clients queue under the lock’s node, and the first (●) holds the lock. The others wait, each with a watch (arrow) that wakes it. The queue alone does not protect the data.
      ${' '}<${LessonLink} id="queue" ...${{ catalog, openTab }} /></p>
    <${Toolbar} ...${{ ...props, state, protocol }} />
    <${VerdictBar} check=${check} error=${inPageWords(shown.error ?? herd.error, protocol)} more="advice">
      <span id="clients-checked" class=${isReduced ? 'caveat' : 'soft'}>Checked with ${clients} clients${isReduced && `; ${clients + 1} are too many for the studio`}.</span><//>
    <${Unplayable} reason=${shown.unplayable} />
    ${!run && shown.busy && html`<div class="pair"><${Placeholder} what="Playing the schedule" /></div>`}
    ${run && html`<div class="pair queues" aria-busy=${shown.busy}>
      <div><${Pane} ...${{ title, run, stale, evidence }} step=${player.now} onStep=${player.goto}>
          <${QueueView} run=${run} now=${player.now} name="own" />
          ${fails && html`<${Lanes} run=${run} now=${player.now} onStep=${player.goto} label="Steps: ${title}" />`}<//>
        <${Controls} ...${{ run, player }} /></div>
      ${herdPane}
    </div>`}
    ${run && !isFound && hasHerd && herd.result && html`<${Tally} own=${run} herd=${herd.result} stale=${stale || herd.stale} />`}
    <${Advice} check=${check} />`;
}

/**
 * Steps through a run. A schedule opens just before its first hand-over, with all watches set, and a
 * counterexample on its violation. The selected run has the keys.
 * @param {Run | undefined} run @param {State['step']} step @param {(step: State['step']) => void} onStep
 * @param {{stale: boolean, selected?: boolean, isFound?: boolean}} options
 */
function useQueuePlayer(run, step, onStep, { stale, selected = false, isFound = false }) {
  const opening = run && !isFound ? handOvers(run)[0] : undefined;
  return usePlayer(run, step, onStep, { stale, shortcuts: selected, opening: opening && opening.step - 1 });
}

/** @param {{run: Run, stale: boolean}} props */
function Herd({ run, stale }) {
  const [step, setStep] = useState(/** @type {State['step']} */ (null));
  const player = useQueuePlayer(run, step, setStep, { stale });
  return html`<div><div class="pane ${stale ? 'stale' : ''}">
    <div class="summary"><h2>Thundering herd: all watch the parent${stale && html`<${OutOfDate} />`}</h2><p>The same clients, but each hand-over wakes them all.</p>
      <p class="scope">It shows who is woken; the verdict above is not about it.</p></div>
    <${QueueView} run=${run} now=${player.now} name="herd" /></div><${Controls} ...${{ run, player }} /></div>`;
}

// The size of an entry, such that the whole crowd fits a phone.
const wide = 80;
const high = 74;
const top = 56;
const left = (/** @type {number} */ i) => 1 + i * (wide + 6);

/** Draws the entries in their order, with arrows from each to what its client watches. @param {{run: Run, now: number, name: string}} props */
function QueueView({ run, now, name }) {
  const { queue, leases = [] } = run.moments[now - run.view.first] ?? {};
  if (!queue) return html`<p class="soft">There is no queue in this run.</p>`;
  const { nodes, woken } = queue;
  const next = run.moments[now + 1 - run.view.first]?.queue?.woken ?? [];
  const wakes = woken.length > 0 ? `Woken by this step: ${woken.join(', ')}.` : next.length > 0 && `The next step wakes ${next.join(', ')}.`;
  const width = left(Math.max(crowd, nodes.length)) - 5;
  const words = nodes.map((n, i) => `${i + 1}. ${n.name} of ${n.client}${n.orphan ? ', orphaned' : ''}; session ${n.session}${n.watches ? `; watches ${n.watches}` : ''}`);
  return html`<div class="queue-box">
      <svg class="queue" viewBox="0 0 ${width} ${top + high + 4}" role="img" aria-label=${words.join('. ') || 'The queue is empty'}>
        <defs><marker id=${'watch-' + name} markerWidth="8" markerHeight="8" refX="7" refY="4" orient="auto"><path class="watch-tip" d="M0 0L8 4L0 8Z" /></marker></defs>
        ${nodes.length === 0 && html`<text x="1" y=${top + 30}>The queue is empty.</text>`}
        <line class="parent" x1="1" y1="16" x2=${width - 1} y2="16" /><text class="faint" x="1" y="10">the lock’s node</text>
        ${leases.length > 0 && html`<text class="faint" x=${width - 1} y="10" text-anchor="end">blue: session time left</text>`}
        ${nodes.map((n, i) => html`<${Entry} key=${n.name} ...${{ n, i }} lease=${leases.find((l) => l.client === n.client)} woken=${woken.includes(n.client)} />`)}
        ${nodes.map((n, i) => {
          const to = nodes.findIndex((m) => m.name === n.watches);
          const from = left(i) + wide / 2;
          if (n.watches === 'parent') return html`<path key=${i} class="watch" d=${`M${from} ${top} V20`} marker-end=${`url(#watch-${name})`} />`;
          if (to < 0) return null;
          const end = left(to) + wide / 2 + 12;
          return html`<path key=${i} class="watch" d=${`M${from} ${top} C${from} 22 ${end} 22 ${end} ${top - 2}`} marker-end=${`url(#watch-${name})`} />`;
        })}
      </svg>
      <p>${stepText(run, now)}</p>
      <p class="woken">${wakes ? html`<strong>${wakes}</strong>` : 'This step wakes nobody.'} <span class="soft">Wake-ups so far: ${queue.total}.</span></p>
    </div>`;
}

/**
 * An entry has no bar if the run does not time its session, as after a crash.
 * @param {{n: QueueNode, i: number, lease?: {left: number, whole: number}, woken: boolean}} props
 */
function Entry({ n, i, lease, woken }) {
  const x = left(i);
  const part = lease ? Math.max(0, Math.min(1, lease.left / lease.whole)) : 0;
  return html`<g class=${`entry ${n.session} ${n.orphan ? 'orphan' : ''} ${woken ? 'woken' : ''}`}>
    <rect class="box" x=${x} y=${top} width=${wide} height=${high} rx="6" />
    <text class="bold" x=${x + 6} y=${top + 18}>${i === 0 ? '● ' : ''}${n.client || 'nobody'}${woken ? ' woken' : ''}</text>
    <text x=${x + 6} y=${top + 34}>lock-${n.number}</text>
    <text class="faint" x=${x + 6} y=${top + 50}>${n.orphan ? 'orphaned' : n.session}</text>
    ${lease && html`<rect class="bar-whole" x=${x + 6} y=${top + 58} width=${wide - 12} height="7" />
      <rect class="bar-left" x=${x + 6} y=${top + 58} width=${(wide - 12) * part} height="7" />`}
    <title>${n.name}: session ${n.session}${lease ? `, ${formatNanos(lease.left)} of ${formatNanos(lease.whole)} left` : ''}</title>
  </g>`;
}

/** The steps that wake somebody. @param {Run} run */
const handOvers = (run) => run.moments.map((m, i) => ({ step: i + run.view.first, woken: m.queue?.woken ?? [] })).filter((h) => h.woken.length > 0);

/** @param {{own: Run, herd: Run, stale: boolean}} props */
function Tally({ own, herd, stale }) {
  const row = (/** @type {string} */ title, /** @type {Run} */ run) => {
    const all = handOvers(run);
    return html`<tr><th scope="row">${title}</th><td>${all.map((h) => h.woken.length).join(', ') || 'none'}</td><td>${Math.max(0, ...all.map((h) => h.woken.length))}</td></tr>`;
  };
  return html`<section class="panel" aria-labelledby="tally-title"><h2 id="tally-title">Clients woken per hand-over ${stale && html`<${OutOfDate} />`}</h2>
    <table id="tally"><thead><tr><th scope="col">watch</th><th scope="col">woken at each</th><th scope="col">most at once</th></tr></thead>
    <tbody>${row('the predecessor', own)}${row('the parent (herd)', herd)}</tbody></table>
    <p>A client that is woken needlessly lists the entries again and keeps waiting.</p></section>`;
}
