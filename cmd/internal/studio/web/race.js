// @ts-check
// The Race tab: the check of every schedule, and one schedule without and with fencing.

import { html, useLayoutEffect, useState } from './vendor/preact.js';
import { Explanation } from './checker.js';
import { Inspector } from './inspector.js';
import { inPageWords, mainLabels } from './labels.js';
import { LessonLink } from './lessons.js';
import { PhaseMap } from './map.js';
import { useOfferedControls } from './offered.js';
import { Pane } from './pane.js';
import { Disclosure } from './parts.js';
import { Controls, usePlayer } from './player.js';
import { useResult } from './results.js';
import { Settings } from './settings.js';
import { useShare } from './share.js';
import { boundOf, checkRequest, coversSchedule, hasToken, isOffered, ofCheck, pastLease, protocolOf, runRequest, valueOf, withParams } from './state.js';
import { spanOf } from './timeline.js';
import { Tolerances } from './tolerances.js';
import { Unplayable, VerdictBar, evidenceOf, useCheck, useShown } from './verdict.js';

/**
 * Plays the schedule of some settings, checks all others, and chooses the run to show.
 * @param {TabProps} props
 * @param {State | null} state null asks for nothing
 * @param {{selected: boolean}} options
 */
function useSide({ backend, catalog }, state, { selected }) {
  const protocol = protocolOf(catalog, state?.protocol);
  const schedule = useResult(backend, 'run', state && protocol.scripted ? runRequest(state, protocol) : null, { live: true });
  // When the page opens, the selected schedule has the engine to itself.
  const [started, setStarted] = useState(false);
  useLayoutEffect(() => setStarted(started || !selected || !schedule.busy), [schedule.busy]);
  const excluded = Boolean(state && !coversSchedule(state, protocol));
  // The other side has no verdict bar, and only shows the exceptions to a SAFE.
  const explained = selected ? undefined : excluded ? [] : ['safe'];
  const request = state && started ? checkRequest(state, protocol) : null;
  const check = useCheck(backend, request, explained);
  const shown = useShown(schedule, check, !protocol.scripted || state?.show === 'every');
  const playable = protocol.scripted && !shown.unplayable;
  const evidence = { ...evidenceOf(check), busy: check.query.busy || !started, excluded };
  return { ...shown, run: playable || shown.isFound ? shown.run : undefined, check, evidence, started, playable, request };
}

/**
 * Makes a SAFE side follow the counterexample of the other side. Its own schedule would end well for
 * another reason, as if fencing had kept a session alive.
 * @param {Backend} backend @param {ReturnType<typeof useSide>} side @param {ReturnType<typeof useSide>} opposite
 */
function useSameRun(backend, side, opposite) {
  const follows = opposite.isFound && side.check.result?.verdict === 'safe';
  const query = useResult(backend, 'check', follows && side.request ? { ...side.request, brief: true, example: true } : null);
  return follows ? { ...side, run: query.result?.example, stale: query.stale, busy: side.busy || query.busy, example: true } : { ...side, example: false };
}

/** @param {TabProps} props */
export function RaceTab({ backend, catalog, state: linked, onState, openTab }) {
  const protocol = protocolOf(catalog, linked.protocol);
  const state = useOfferedControls(backend, linked, protocol);
  const props = { backend, catalog, state, onState, openTab };
  const hasLease = isOffered(state, protocol.lease);
  const comparable = hasToken(protocol);
  const fenced = comparable && valueOf(state, protocol, 'guard') !== 'none';
  const selected = useSide(props, state, { selected: true });
  const alone = !selected.playable || (state.show === 'every' && selected.isFound);
  const paired = comparable && state.compare && !alone;
  const opposite = paired && selected.started ? withParams(state, catalog, { guard: fenced ? 'none' : 'reject-lower' }) : null;
  const beside = useSide(props, opposite, { selected: false });
  const own = useSameRun(backend, selected, paired ? beside : selected);
  const other = useSameRun(backend, beside, selected);
  const { check, run } = own;
  // Only a SAFE that the verdict bar does not share needs a warning of its own.
  const aside = check.stale || other.check.result?.verdict !== check.result?.verdict;
  const request = checkRequest(state, protocol);
  const player = usePlayer(run, state.step, (step) => onState({ ...state, step }), { stale: own.stale });
  const isSchedule = run && !own.isFound && !own.example;
  useShare({ check: request, current: check.current && !own.stale, run: isSchedule ? runRequest(state, protocol) : undefined, example: Boolean(run) && own.example });

  const open = (/** @type {State} */ next) => {
    onState({ ...next, note: null, step: null }, true);
    window.scrollTo(0, 0);
  };
  const error = inPageWords(own.error ?? other.error, protocol, mainLabels(state, protocol));
  // The run without fencing always comes first.
  const sides = !paired ? [own] : fenced ? [other, own] : [own, other];
  // The timeline sets a pause or delay against the lease. It extends past the lease, so that a dragged pause visibly crosses it.
  const timeline = !alone && state.stop !== 'none' && !state.jump;
  const span = timeline ? Math.max(pastLease(state, protocol), ...sides.map((side) => side.run?.moments.at(-1)?.seconds ?? 0)) : run?.bars && spanOf(run);
  const titleOf = (/** @type {typeof own} */ side) => {
    if (comparable && !alone) return (side === own) === fenced ? 'With fencing' : 'Without fencing';
    return side.isFound ? 'Counterexample' : 'This schedule';
  };
  const switchTo = alone ? (own.missed ? comparable && 'Compare with fencing' : 'Back to the schedule') : !own.isFound && 'Counterexample';
  return html`<div class="race ${timeline ? '' : 'steps-only'}">
    <div class="stage">
      <p class="start"><${LessonLink} id=${fenced ? 'fencing' : 'longer-ttl'} ...${{ catalog, openTab }} /></p>
      <${VerdictBar} check=${check} error=${error} more="explanation">${check.result?.run && own.playable && switchTo && html`<button
        class="small" id="switch-run" onClick=${() => open({ ...state, show: alone ? 'schedule' : 'every' })}>${switchTo}</button>`}<//>
      ${run && !own.isFound && html`<p class="intro">${run.intro}</p>`}
      <${Unplayable} reason=${own.unplayable} />
      <div class="panes" aria-busy=${own.busy || other.busy}>${sides.map((side) => (side.run
        ? html`<${Pane} key=${titleOf(side)} title=${titleOf(side)} run=${side.run} stale=${side.stale} evidence=${{ ...side.evidence, aside: side === other && aside }} span=${span}
          role=${!paired ? '' : side === own ? 'selected' : 'other'} step=${state.step} onStep=${player.goto} />`
        : html`<div key=${titleOf(side)}></div>`))}</div>
      ${run && html`<${Controls} ...${{ run, player }}>${comparable && !alone && html`<label class="check">
        <input type="checkbox" id="compare" checked=${state.compare} onChange=${() => onState({ ...state, compare: !state.compare }, true)} />Side by side</label>`}<//>`}
    </div>
    <${Settings} ...${props} errors=${[error]} />
    <div class="below">
      ${run && html`<${Disclosure} id="inspector" title="State after step ${player.now}"><${Inspector} run=${run} now=${player.now} /><//>`}
      <${Explanation} ...${{ backend, check, request, protocol }} onBreak=${(/** @type {Break} */ b) => open(ofCheck(b, catalog))}
        onRepair=${(/** @type {Remedy} */ r) => open({ ...withParams(state, catalog, r.params), ...(r.faults ? { faults: r.faults, stop: 'none', jump: '' } : {}) })} />
      ${hasLease && html`<${Disclosure} id="tolerances" title="Safe pause, outage and failover with these settings">
        ${!error && html`<${Tolerances} ...${{ backend, request }} />`}<//>`}
      ${hasLease && boundOf(state, protocol) && html`<${Disclosure} id="map" title="Map: which ${protocol.lease} survives which ${state.stop}?"><${PhaseMap} ...${props} /><//>`}
    </div>
  </div>`;
}
