// @ts-check
// The Race tab: the check of every schedule, and one schedule without and with fencing.

import { html } from './vendor/preact.js';
import { Explanation } from './checker.js';
import { Inspector } from './inspector.js';
import { inPageWords, mainLabels } from './labels.js';
import { LessonLink } from './lessons.js';
import { PhaseMap } from './map.js';
import { useOfferedControls } from './offered.js';
import { Pane } from './pane.js';
import { Disclosure, Placeholder } from './parts.js';
import { Controls, usePlayer } from './player.js';
import { LockPicker, Settings } from './settings.js';
import { useShare } from './share.js';
import { isSameSchedule, useExample, useSide } from './sides.js';
import { boundOf, checkRequest, hasToken, isOffered, ofCheck, pastLease, protocolOf, runRequest, valueOf, withParams } from './state.js';
import { spanOf } from './timeline.js';
import { Tolerances } from './tolerances.js';
import { Unplayable, VerdictBar } from './verdict.js';

/** @param {TabProps} props */
export function RaceTab({ backend, catalog, state: linked, onState, openTab }) {
  const protocol = protocolOf(catalog, linked.protocol);
  const state = useOfferedControls(backend, linked, protocol);
  const props = { backend, catalog, state, onState, openTab };
  const hasLease = isOffered(state, protocol.lease);
  const comparable = hasToken(protocol);
  const fenced = comparable && valueOf(state, protocol, 'guard') !== 'none';
  const selected = useSide(props, state, { selected: true });
  const alone = Boolean(selected.unplayable) || (state.show === 'every' && selected.isFound);
  const paired = comparable && state.compare && !alone;
  const opposite = paired && selected.started ? withParams(state, catalog, { guard: fenced ? 'none' : 'reject-lower' }) : null;
  const beside = useSide(props, opposite, { selected: false });
  const own = useExample(backend, selected, paired ? beside : selected);
  const other = useExample(backend, beside, selected);
  const { check, run } = own;
  // Only a SAFE that the verdict bar does not share needs a warning of its own.
  const aside = check.stale || other.check.result?.verdict !== check.result?.verdict;
  const request = checkRequest(state, protocol);
  const player = usePlayer(run, state.step, (step) => onState({ ...state, step }), { stale: own.stale });
  const isSchedule = run && !own.isFound && !own.example;
  useShare({ check: request, current: check.current && !own.stale, hasRun: Boolean(run), run: isSchedule ? runRequest(state, protocol) : undefined, example: Boolean(run) && own.example });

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
    return side.isFound ? 'Counterexample' : side.example ? 'Example' : 'This schedule';
  };
  const switchTo = alone ? (own.missed ? comparable && 'Compare with fencing' : 'Back to the schedule') : !own.isFound && 'Counterexample';
  // A side shows its own counterexample if the schedule misses it.
  const differ = paired && run && other.run && !own.stale && !other.stale && !isSameSchedule(run, other.run);
  const note = differ ? `This is not the same schedule as ${titleOf(own).toLowerCase()}.` : '';
  const paneOf = (/** @type {typeof own} */ side) => {
    const title = titleOf(side);
    if (!side.run) {
      const isComputed = side.busy || !selected.started;
      return isComputed ? html`<${Placeholder} key=${title} what=${paired ? `Checking ${title.toLowerCase()}` : 'Checking'} />` : html`<div key=${title}></div>`;
    }
    const repeatsReason = side === other && side.run.reason === run?.reason;
    return html`<${Pane} key=${title} ...${{ title, span }} reason=${repeatsReason ? '' : side.run.reason} run=${side.run} stale=${side.stale} evidence=${{ ...side.evidence, aside: side === other && aside }}
      role=${!paired ? '' : side === own ? 'selected' : 'other'} note=${side === other ? note : ''} step=${state.step} onStep=${player.goto} />`;
  };
  return html`<div class="race ${timeline ? '' : 'steps-only'}">
    <${LockPicker} ...${props} />
    <div class="stage">
      <p class="start"><${LessonLink} id=${fenced ? 'fencing' : 'longer-ttl'} ...${{ catalog, openTab }} /></p>
      <${VerdictBar} check=${check} error=${error} more="explanation">${check.result?.run && !own.unplayable && switchTo && html`<button
        class="small" id="switch-run" onClick=${() => open({ ...state, show: alone ? 'schedule' : 'every' })}>${switchTo}</button>`}<//>
      ${run?.intro && html`<p class="intro">${differ && `${titleOf(own)}: `}${run.intro}</p>`}
      <${Unplayable} reason=${own.unplayable} />
      <div class="panes" aria-busy=${own.busy || other.busy}>${sides.map(paneOf)}</div>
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
