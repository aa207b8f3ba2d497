// @ts-check
// The Redlock view: its nodes, who has the keys, whose clock jumps, and the window
// in which a client relies on what it has.

import { html } from './vendor/preact.js';
import { Extras, changer } from './extras.js';
import { Duration, Fencing, JobTime, Timing, errorAt } from './fields.js';
import { inPageWords, mainLabels } from './labels.js';
import { LessonLink } from './lessons.js';
import { useOfferedControls } from './offered.js';
import { Pane } from './pane.js';
import { Choice, Placeholder } from './parts.js';
import { Controls, usePlayer } from './player.js';
import { useResult } from './results.js';
import { ProtocolPicker } from './settings.js';
import { useShare } from './share.js';
import { checkRequest, coversSchedule, initial, jobTime, only, protocolOf, runRequest, valueOf, withFaults, withJobTime, withLock, withSchedule, without } from './state.js';
import { formatNanos, formatSeconds } from './time.js';
import { Advice, Unplayable, VerdictBar, evidenceOf, useCheck, useShown } from './verdict.js';

/** @param {Protocol} protocol */
const isQuorum = (protocol) => protocol.scripted && protocol.family === 'quorum';

/** @type {Params} */
const nodeSigns = { free: '○', held: '●', ending: '◐', away: '✗' };
/** @type {Params} */
const nodeStates = { free: 'free', held: 'held', ending: 'expiring', away: 'down' };

const tokens = [['random', 'Random value'], ['highest-counter', 'Highest counter'], ['written-back', 'Written back']];

/** @param {State} state @param {Protocol} protocol @param {Params} change @returns {State} */
function withCluster(state, protocol, change) {
  const next = { ...state, params: { ...state.params, ...change } };
  const nodes = Number(valueOf(next, protocol, 'nodes'));
  return next.jumps > nodes ? withSchedule(next, protocol, { jumps: nodes }) : next;
}

/** Counters multiply the states, so they get a small cluster. @param {State} state @param {Protocol} protocol @param {string} token */
const withToken = (state, protocol, token) => withCluster(state, protocol, token === 'random' ? { token } : { token, nodes: '3' });

/** @param {TabProps & {protocol: Protocol, error?: EngineError}} props */
function Toolbar(props) {
  const { state, catalog, onState, protocol, error } = props;
  const change = changer(props);
  const fenced = valueOf(state, protocol, 'guard') === 'reject-lower';
  const nodes = valueOf(state, protocol, 'nodes');
  const shownFlags = ['ttl', jobTime, 'nodes', 'guard', fenced ? 'token' : ''];
  const controls = withFaults({ ...state, params: only(state.params, shownFlags), stop: 'none', properties: [] }, []);
  const sizes = [...new Set(['3', '5', nodes])].sort().map((n) => [n, n]);
  const counts = Array.from({ length: Math.max(Number(nodes), state.jumps) + 1 }, (_, n) => [n, n]);
  // A duration would mean nothing to a check of any timing.
  const timed = { ...state, timing: 'bounded' };
  return html`<div class="toolbar">
    <${ProtocolPicker} protocols=${catalog.protocols.filter(isQuorum)} value=${protocol.name}
      onPick=${(/** @type {string} */ name) => change('lock', withLock(controls, protocolOf(catalog, name)))} />
    <div class="narrow"><${Choice} legend="Nodes" name="nodes" value=${nodes} options=${sizes}
      onPick=${(/** @type {string} */ n) => change('nodes', withCluster(state, protocol, { nodes: n }))} /></div>
    <${Duration} id="ttl" label="Lease TTL" value=${valueOf(state, protocol, 'ttl')} error=${errorAt([error], 'ttl')}
      onChange=${(/** @type {string} */ ttl) => change('lease', withCluster(timed, protocol, { ttl }), false)} />
    <${Choice} legend="Clocks that jump" name="jumps" value=${state.jump ? state.jumps || 1 : 0} options=${counts}
      onPick=${(/** @type {number} */ jumps) => change('jumps', withSchedule(state, protocol, { jumps, jump: jumps ? state.jump || '15s' : '' }))} />
    ${state.jump && html`<${Duration} id="jump" label="Jump length" value=${state.jump} error=${errorAt([error], 'jump', 'max-jump')}
      onChange=${(/** @type {string} */ jump) => change('jump', { ...timed, jump }, false)} />`}
    <${Timing} ...${props} />
    <${JobTime} ...${{ state, protocol }} errors=${[error]} onChange=${(/** @type {string} */ v) => change(jobTime, withJobTime(timed, v), false)} />
    <div class="narrow"><${Fencing} ...${{ state, protocol }}
      onPick=${(/** @type {string} */ guard) => change('fencing', { ...state, params: { ...without(state.params, ['token']), guard } })} /></div>
    ${fenced && html`<div class="wide"><${Choice} legend="Token to study" name="token" value=${valueOf(state, protocol, 'token')} options=${tokens}
      onPick=${(/** @type {string} */ token) => change('token', withToken(state, protocol, token))} /></div>`}
    <${Extras} ...${{ state, catalog, onState, controls }} />
  </div>`;
}

/** @param {TabProps} props */
export function RedlockTab(props) {
  const { backend, state: linked, catalog, onState, openTab } = props;
  const opened = isQuorum(protocolOf(catalog, linked.protocol)) ? linked : initial(catalog, 'redlock');
  const protocol = protocolOf(catalog, opened.protocol);
  const state = useOfferedControls(backend, opened, protocol);
  const request = checkRequest(state, protocol);
  const schedule = useResult(backend, 'run', runRequest(state, protocol), { live: true });
  const check = useCheck(backend, request);
  const { run, isFound, stale, ...shown } = useShown(schedule, check);
  const error = inPageWords(shown.error, protocol, mainLabels(state, protocol));
  const player = usePlayer(run, state.step, (step) => onState({ ...state, step }), { stale });
  useShare({ check: request, current: check.current && !stale, hasRun: Boolean(run), run: isFound || !run ? undefined : runRequest(state, protocol) });
  const clocks = state.jump ? 'Kleppmann’s race: if a clock jumps far enough to expire a key, a second client can get a majority too.' : 'Here all clocks keep time.';
  return html`<p class="intro">A client holds the lock with its key on a majority of the Redis nodes. ${clocks}
      ${' '}<${LessonLink} id="redlock" ...${{ catalog, openTab }} /></p>
    <${Toolbar} ...${{ ...props, state, protocol, error }} />
    <${VerdictBar} check=${check} error=${error} more="advice" />
    <${Unplayable} reason=${shown.unplayable} />
    ${!run && shown.busy && html`<div class="pair"><${Placeholder} what="Checking" /></div>`}
    ${run && !isFound && html`<p class="lead" id="story">${run.intro}</p>`}
    ${run && html`<div class="pair" aria-busy=${shown.busy}>
      <div><${Pane} title=${isFound ? 'Counterexample' : 'This schedule'} run=${run} stale=${stale} step=${state.step} onStep=${player.goto}
        evidence=${{ ...evidenceOf(check), excluded: !coversSchedule(state, protocol) }} /><${Controls} ...${{ run, player }} /></div>
      <div><${Quorum} run=${run} now=${player.now} /></div>
    </div>`}
    <${Advice} check=${check} />`;
}

/** Draws the nodes, the grants and the windows after a step. @param {{run: Run, now: number}} props */
export function Quorum({ run, now }) {
  const moment = run.moments[now - (run.view.first || 0)];
  const q = moment && moment.quorum;
  if (!q) return html`<p class="soft">There is no quorum in this run.</p>`;
  const nodes = (q.nodes || []).slice().sort((a, b) => a.name.localeCompare(b.name));
  return html`<section class="panel" aria-labelledby="nodes-title"><h2 id="nodes-title">Nodes</h2>
      <ul class="nodes">${nodes.map((n) => html`<li key=${n.name} class=${`node ${n.state} ${n.clock !== 'true' ? 'jumped' : ''}`}>
        <strong>${n.name}</strong><span><span aria-hidden="true">${nodeSigns[n.state] || ''} </span>${n.owner ? `key: ${n.owner}` : nodeStates[n.state]}</span>
        <span class="soft">${n.owner && n.state !== 'held' ? nodeStates[n.state] + '; ' : ''}clock ${n.clock === 'true' ? 'correct' : html`<b class="bad">${n.clock}</b>`}</span></li>`)}</ul></section>
    <section class="panel" aria-labelledby="grants-title"><h2 id="grants-title">Keys held (a majority is ${q.needed})</h2>
      <ul class="grants">${(q.grants || []).map((g) => html`<li key=${g.client}><span>${g.client}</span>
        <span class="pips" aria-hidden="true">${nodes.map((_, i) => html`<i class=${i < g.keys ? 'on' : ''}></i>`)}</span>
        <span>${g.keys} of ${nodes.length}: ${g.keys >= q.needed ? html`<strong>a majority</strong>` : 'no majority'}</span></li>`)}</ul></section>
    <${Windows} run=${run} clients=${q.clients || []} moment=${moment} />`;
}

/** Shows from when until when each client relies on its keys. @param {{run: Run, clients: Validity[], moment: Moment}} props */
function Windows({ run, clients, moment }) {
  if (clients.length === 0) return null;
  const ends = run.moments.flatMap((m) => [m.seconds * 1e9, ...((m.quorum && m.quorum.clients) || []).map((c) => c.until)]);
  const whole = Math.max(1, ...ends);
  const at = moment.seconds * 1e9;
  const x = (/** @type {number} */ ns) => Math.max(0, Math.min(100, (100 * ns) / whole));
  return html`<section class="panel" aria-labelledby="windows-title"><h2 id="windows-title">Validity windows</h2>
    <ul class="windows">${clients.map((c) => {
      const none = c.until <= c.from;
      const text = none ? 'has no window' : `${formatNanos(c.from)} to ${formatNanos(c.until)}${c.passed ? ', expired' : ''}`;
      return html`<li key=${c.client}><span>${c.client}</span>
        <svg class="window" viewBox="0 0 100 12" preserveAspectRatio="none" role="img" aria-label=${`${c.client}: ${text}`}>
          <rect class="bar-whole" width="100" height="12" />${!none && html`<rect class=${c.passed ? 'window-over' : 'bar-left'} x=${x(c.from)} width=${Math.max(0.5, x(c.until) - x(c.from))} height="12" />`}
          <line class="window-now" x1=${x(at)} x2=${x(at)} y1="0" y2="12" /></svg><span class="soft">${text}</span></li>`;
    })}</ul><p class="soft">The line marks the current time, ${formatSeconds(moment.seconds)}.</p></section>`;
}
