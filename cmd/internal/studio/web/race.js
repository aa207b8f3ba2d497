// @ts-check
// The Race tab: one schedule without and with fencing, and the check of every schedule.

import { html, useLayoutEffect, useState } from './vendor/preact.js';
import { Explanation, VerdictBar, useCheck } from './checker.js';
import { InvalidFields } from './fields.js';
import { fresh, useQuery } from './hooks.js';
import { Inspector } from './inspector.js';
import { PhaseMap } from './map.js';
import { Pane } from './pane.js';
import { Disclosure, ErrorNote } from './parts.js';
import { Controls, usePlayer } from './player.js';
import { Settings } from './settings.js';
import { useShare } from './share.js';
import { boundOf, checkRequest, ofCheck, paramOf, pastLease, protocolOf, runRequest, valueOf, withParams } from './state.js';
import { Tolerances } from './tolerances.js';

/**
 * Plays the schedule with the selected guard and, for comparison, with the opposite.
 * The run without fencing always comes first.
 * @param {TabProps} props
 */
function useSchedules({ backend, catalog, state }) {
  const protocol = protocolOf(catalog, state.protocol);
  const comparable = Boolean(paramOf(protocol, 'guard')?.values?.includes('reject-lower'));
  const fenced = comparable && valueOf(state, protocol, 'guard') !== 'none';
  const paired = comparable && state.compare;
  // When the page opens, the selected run has the engine to itself.
  const [started, setStarted] = useState(false);
  /** @param {string} title @param {string} guard @param {boolean} selected */
  const useSide = (title, guard, selected) => {
    const visible = protocol.scripted && (selected || paired);
    const body = visible && (selected || started) ? runRequest(selected ? state : withParams(state, catalog, { guard })) : null;
    return { title, visible, role: !paired ? '' : selected ? 'selected' : 'other', query: useQuery(backend, 'run', body, { live: true }) };
  };
  const sides = [useSide(comparable ? 'Without fencing' : 'This schedule', 'none', !fenced), useSide('With fencing', 'reject-lower', fenced)];
  const selected = sides[Number(fenced)].query;
  useLayoutEffect(() => setStarted(started || !selected.busy), [selected.busy]);
  return { comparable, selected, started, sides: sides.filter((side) => side.visible) };
}

/** @param {TabProps} props */
export function RaceTab(props) {
  const { backend, catalog, state, onState } = props;
  const protocol = protocolOf(catalog, state.protocol);
  const [invalid, setInvalid] = useState(0);
  const { comparable, selected, started, sides } = useSchedules(props);
  const request = checkRequest(state, protocol);
  const check = useCheck(backend, started ? request : null, invalid > 0);
  const found = check.result?.run;
  const missesFound = fresh(selected)?.violations.every((v) => v.property !== found?.violations[0].property);
  const prefersFound = state.show === 'every' || (state.show === 'auto' && !check.stale && missesFound);
  // Not every fault of every protocol fits the schedule.
  const unplayable = selected.error?.field === 'script' && selected.error.message;
  const showFound = !protocol.scripted || Boolean(unplayable) || (prefersFound && found !== undefined);
  const run = showFound ? found : selected.result;
  const player = usePlayer(run, state.step, (step) => onState({ ...state, step }));
  useShare({ check: request, run: showFound ? undefined : runRequest(state) });

  const open = (/** @type {State} */ next) => {
    onState({ ...next, step: null }, true);
    window.scrollTo(0, 0);
  };
  const stepping = { step: state.step, onStep: player.goto };
  // The timeline sets a pause or delay against the lease. It extends past the lease, so that a dragged pause visibly crosses it.
  const timeline = !showFound && state.stop !== 'none' && !state.jump;
  const span = timeline && Math.max(pastLease(state, protocol), ...sides.map((side) => side.query.result?.moments.at(-1)?.seconds ?? 0));
  const panes = showFound
    ? found && html`<${Pane} title="Shortest counterexample" run=${found} stale=${check.stale} ...${stepping} />`
    : sides.map(({ title, role, query }) => (query.result
      ? html`<${Pane} key=${title} run=${query.result} stale=${query.stale || invalid > 0} ...${{ title, role, span, ...stepping }} />`
      : html`<div key=${title}></div>`));
  return html`<div class="race ${timeline ? '' : 'steps-only'}">
    <div class="stage">
      <p class="intro">${showFound ? protocol.title : selected.result?.intro}</p>
      ${!showFound && html`<${ErrorNote} error=${selected.error ?? sides.find((side) => side.query.error)?.query.error} />`}
      ${unplayable && html`<p class="hint" id="unplayable">No schedule: ${unplayable}.</p>`}
      <div class="panes">${panes}</div>
      ${run && html`<${Controls} ...${{ run, player }}>${comparable && !showFound && html`<label class="check">
        <input type="checkbox" id="compare" checked=${state.compare} onChange=${() => onState({ ...state, compare: !state.compare }, true)} />Side by side</label>`}<//>`}
      <${VerdictBar} ...${{ check, request, protocol }} missed=${run?.violations.length === 0}>${found && protocol.scripted && !unplayable && html`<button class="small" id="switch-run"
        onClick=${() => open({ ...state, show: showFound ? 'schedule' : 'every' })}>${showFound ? 'Back to the schedule' : 'Show counterexample'}</button>`}<//>
    </div>
    <${InvalidFields.Provider} value=${setInvalid}><${Settings} ...${props} errors=${[selected.error, check.query.error]} /><//>
    <div class="below">
      ${run && html`<${Disclosure} id="inspector" title="State after step ${player.now}"><${Inspector} run=${run} now=${player.now} /><//>`}
      <${Explanation} ...${{ backend, check, request, protocol }} onBreak=${(/** @type {Break} */ b) => open(ofCheck(b, catalog))}
        onRepair=${(/** @type {Remedy} */ r) => open({ ...withParams(state, catalog, r.params), ...(r.faults ? { faults: r.faults, stop: 'none', jump: '' } : {}) })} />
      ${protocol.lease && html`<${Disclosure} id="tolerances" title="Safe pause, outage and failover with these settings"><${Tolerances} ...${{ backend, request }} /><//>`}
      ${protocol.lease && boundOf(state, protocol) && html`<${Disclosure} id="map" title="Map: which ${protocol.lease} survives which ${state.stop}?"><${PhaseMap} ...${props} /><//>`}
    </div>
  </div>`;
}
