// @ts-check
// The Playground tab: edit a spec, see its errors while typing, and check it.

import { html, useEffect, useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { Explanation } from './checker.js';
import { isRefused } from './draft-store.js';
import { useDraft } from './draft.js';
import { Faults, Field, Timing, errorAt } from './fields.js';
import { fresh, useLatest, useQuery } from './hooks.js';
import { Inspector } from './inspector.js';
import { inPageWords } from './labels.js';
import { StartFrom } from './models.js';
import { Pane } from './pane.js';
import { Busy, Disclosure, ErrorNote } from './parts.js';
import { Controls, usePlayer } from './player.js';
import { useResult } from './results.js';
import { useShare } from './share.js';
import { flagsOf, initial, valueOf, without } from './state.js';
import { spanOf } from './timeline.js';
import { VerdictBar, evidenceOf, useCheck } from './verdict.js';

/** @typedef {ReturnType<import('./editor.js').createEditor>} TextEditor */

/**
 * openings counts the texts that were opened. failures are those of the check of this text.
 * @param {{text: string, openings: number, inspection: Query<Inspection>, error?: EngineError, failures?: Diagnostic[], editor: TextEditor | null,
 *   onReady: (editor: TextEditor) => void, onEdit: (text: string, replacesMost: boolean) => void, onCheck: () => void}} props
 */
function Editor(props) {
  const { text, openings, inspection, error, failures, editor, onReady } = props;
  const host = useRef(/** @type {HTMLElement | null} */ (null));
  const latest = useLatest(props);
  useEffect(() => {
    import('./editor.js').then(({ createEditor }) => setTimeout(() => host.current &&
      onReady(createEditor(host.current, { onEdit: (...edit) => latest.current.onEdit(...edit), onCheck: () => latest.current.onCheck() }))));
  }, []);
  useEffect(() => editor?.destroy, [editor]);
  useLayoutEffect(() => editor?.load(text), [editor, openings]);

  // The list stays while the user types, or it would flicker.
  const inspected = error ? undefined : inspection.result;
  const problems = [...failures ?? [], ...inspected?.diagnostics ?? []];
  useLayoutEffect(() => {
    if (!inspection.busy) editor?.mark(problems);
  }, [editor, openings, inspection.busy, inspected, failures]);
  return html`<div class="editor" ref=${host}></div>
    <div id="problems" role="status"><${ErrorNote} error=${error} />
      ${fresh(inspection) && !error && problems.length === 0 && html`<p class="soft">No syntax or type errors.</p>`}
      ${problems.map((d) => html`<p class=${d.severity === 'error' ? 'bad' : 'caveat'}>
        <button class="link" onClick=${() => editor?.goto(d.from)}>Line ${d.line}</button>: ${d.message}</p>`)}
    </div>`;
}

/** @param {{draft: ReturnType<typeof useDraft>}} props */
function Notices({ draft: { isLinkDamaged, drafts, isSaved, newer, open } }) {
  const refused = drafts.filter(isRefused).length;
  return html`${isLinkDamaged && html`<p class="notice" role="alert" id="damaged">The spec in this link is truncated, damaged or too large, so nothing was checked.
      ${' '}The editor has ${isSaved ? 'your latest draft' : 'the starter model'} instead.</p>`}
    ${refused > 0 && html`<p class="notice" role="alert" id="refused">The browser’s storage is full or blocked, so ${refused === 1 ? 'a draft lasts' : `${refused} drafts last`} only
      ${' '}until this page closes. Save your spec under Share, or delete other drafts.</p>`}
    ${newer && html`<p class="notice" role="alert" id="older">This is an older version of your draft. An edit here starts another draft.
      ${' '}<button class="link" onClick=${() => open(newer, { step: null }, true)}>Open the newest version</button></p>`}`;
}

/** @param {TabProps & {protocol: Protocol, error?: EngineError}} props */
function Options(props) {
  const { state, onState, protocol, error } = props;
  return html`<div class="options"><${Faults} ...${props} /><${Timing} ...${props} />
    ${((state.timing || protocol.timing) === 'any' ? protocol.params : flagsOf(protocol)).map((param) => html`<${Field} key=${param.flag} param=${param}
      value=${valueOf(state, protocol, param.flag)} error=${errorAt([error], param.flag)}
      onChange=${(/** @type {string} */ v) => onState({ ...state, params: { ...state.params, [param.flag]: v }, step: null })} />`)}</div>`;
}

const Guide = () => html`<div class="guide"><h2>Check your own protocol</h2>
  <p>Press <b>Check</b> to try every order in which the rules can fire. If one violates an invariant, you get a counterexample to step through. <b>Start from…</b> has short models of the core locks.</p>
  <dl>
    <dt><code>${'rule "Name" condition ==> begin … end;'}</code></dt><dd>One atomic step, possible while its condition is true.</dd>
    <dt><code>invariant "name" condition;</code></dt><dd>What must hold in every state.</dd>
    <dt><code>scalarset(2)</code>, <code>--! ordinal</code></dt><dd>Two interchangeable clients; tokens, of which only the order matters.</dd>
    <dt><code>--! say "{c} acquires the lock"</code></dt><dd>The rule’s sentence in the diagram.</dd>
    <dt><code>--! fault pause</code></dt><dd>Marks a rule as a fault that you can turn off.</dd>
  </dl>
  <p class="soft">Your text is kept in this browser and in the link. <b>Start from…</b> lists every draft until you delete it.</p></div>`;

/**
 * A result stays through the edits of its draft, marked as out of date, but goes when another model is opened.
 * @param {Backend} backend @param {CheckRequest | null} request @param {string} draft
 * @returns {import('./verdict.js').CheckState}
 */
function useCheckOfDraft(backend, request, draft) {
  const check = useCheck(backend, request);
  const checkedDraft = useRef(draft);
  if (check.current) checkedDraft.current = draft;
  return checkedDraft.current === draft ? check : { ...check, result: undefined, stale: false };
}

/**
 * Chooses the run to show. A SAFE has an example; that of a timed check with a pause, if
 * possible, shows how the lock survives the longest one.
 * @param {Backend} backend @param {import('./verdict.js').CheckState} check @param {CheckRequest} request @param {Protocol | undefined} protocol
 */
function useRun(backend, check, request, protocol) {
  const safe = fresh(check.query)?.verdict === 'safe' ? check.result?.result : undefined;
  const pause = protocol?.scripted && safe && 'pause' in safe.config.faults && safe.config.timing.durations[protocol.pause ?? ''];
  const scripted = pause ? { setup: request.setup, script: { stop: 'pause', for: pause } } : null;
  const schedule = useResult(backend, 'run', scripted);
  const needsExample = Boolean(safe) && (!scripted || Boolean(schedule.error));
  const example = useResult(backend, 'check', needsExample ? { ...request, brief: true, example: true } : null);

  if (needsExample) return { title: 'Example', run: fresh(example)?.example, busy: example.busy, shared: { example: true } };
  if (scripted) return { title: 'One schedule', run: fresh(schedule), busy: schedule.busy, shared: { run: scripted } };
  return { title: 'Counterexample', run: check.result?.run, busy: false, shared: {} };
}

/** @param {TabProps} props */
export function PlaygroundTab(props) {
  const { backend, catalog, state, onState } = props;
  const draft = useDraft(props);
  const { text, openings, drafts, isSaved, open, discard } = draft;
  const [editor, setEditor] = useState(/** @type {TextEditor | null} */ (null));
  const [wantedSpec, wantSpec] = useState('');
  const spec = useQuery(backend, 'source', wantedSpec ? { spec: wantedSpec } : null);
  // An empty source would mean a library protocol. Text past the limit is not sent: the engine rejects it anyway.
  const source = text?.slice(0, catalog.maxSource + 1) || '\n';
  const inspection = useQuery(backend, 'inspect', text === undefined ? null : { setup: { source } }, { wait: 250 });
  const lastValid = useRef(/** @type {Protocol | undefined} */ (undefined));
  const protocol = lastValid.current = inspection.result?.protocol ?? lastValid.current;
  const valid = !draft.isOpening && Boolean(fresh(inspection)?.protocol);
  const request = { setup: { source, params: state.params, faults: state.faults }, timing: state.timing };
  const check = useCheckOfDraft(backend, state.checked && valid ? request : null, state.draft);
  const { title, run, busy, shared } = useRun(backend, check, request, protocol);
  const error = protocol && inPageWords(check.query.error, protocol);
  const specError = protocol ? inPageWords(inspection.error, protocol) : inspection.error;
  const player = usePlayer(run, state.step, (step) => onState({ ...state, step }), { stale: check.stale });
  const model = { name: 'playground.murphi', type: 'text/plain', text: text ?? '' };
  useShare({ check: request, current: check.current && !busy, hasRun: Boolean(run), ...shared, model });

  const change = (/** @type {Partial<State>} */ part) => onState({ ...state, ...part, step: null }, true);
  const defaults = initial(catalog, 'playground');
  const reset = () => change({ params: defaults.params, faults: defaults.faults, timing: defaults.timing });
  // A spec that has not arrived must not replace a text with which the user has gone on.
  const onEdit = (/** @type {string} */ next, /** @type {boolean} */ replacesMost) => {
    wantSpec('');
    draft.edit(next, replacesMost);
  };
  const onSpec = (/** @type {string} */ name) => (name === wantedSpec ? spec.retry() : wantSpec(name));
  const onCheck = () => {
    wantSpec('');
    draft.forgetLink();
    // Only the first check is that of the link, and keeps its step.
    onState({ ...state, checked: true, step: check.result ? null : state.step });
    check.query.retry();
  };
  const onRepair = (/** @type {Remedy} */ { edits, params }) => {
    if (!edits || !editor) {
      change({ params: { ...state.params, ...params } });
      return;
    }
    editor.apply(edits);
    onState({ ...state, params: without(state.params, Object.keys(params)), checked: true, step: null });
  };
  const startFrom = (/** @type {{id?: string, text: string}} */ next) => {
    wantSpec('');
    open(next, defaults, true);
  };
  const arrived = fresh(spec);
  useLayoutEffect(() => arrived && startFrom({ text: arrived.text }), [arrived]);
  const onDiscard = () => confirm('Delete this draft from this browser?') && discard();
  const overrides = Object.entries({ ...state.params, faults: state.faults, timing: state.timing })
    .filter(([, value]) => value).map(([flag, value]) => `--${flag} ${value}`).join(' ');
  const started = protocol && (check.result || (state.checked && valid));
  const isRejected = state.checked && text !== undefined && !draft.isOpening && !valid && !inspection.busy;
  return html`<${Notices} draft=${draft} />
    <div class="playground">
      <section class="source" aria-label="Editor">
        <div class="buttons"><${StartFrom} ...${{ catalog, drafts }} onText=${startFrom} onSpec=${onSpec} />
          ${isSaved && html`<button class="link" id="discard" onClick=${onDiscard}>Delete draft</button>`}
          <button class="main" id="check" title="Ctrl+Enter" onClick=${onCheck}>Check</button></div>
        <${ErrorNote} error=${spec.error} />
        ${text !== undefined && html`<${Editor} ...${{ text, openings, inspection, editor, onCheck, onEdit }}
          error=${specError} failures=${fresh(check.query)?.failures} onReady=${setEditor} />`}
      </section>
      <section class="results" aria-label="Result">
        ${isRejected && html`<${ErrorNote} error=${new Error('Nothing was checked. The reason is below the editor.')} />`}
        ${overrides && html`<p id="overrides">With <code>${overrides}</code> <button class="link" onClick=${reset}>Reset</button></p>`}
        ${started ? html`<${VerdictBar} check=${check} error=${error} more="explanation" />` : html`<${Guide} />`}
        ${protocol && flagsOf(protocol).length + protocol.faults.length > 0 && html`<${Disclosure} id="options" title="Parameters and faults">
          <${Options} ...${props} protocol=${protocol} error=${error} /><//>`}
        ${busy && html`<${Busy} what="Finding an example run" />`}
        ${run && html`<${Pane} title=${title} run=${run} span=${spanOf(run)} evidence=${evidenceOf(check)}
          stale=${check.stale} step=${state.step} onStep=${player.goto} /><${Controls} ...${{ run, player }} />
          <${Disclosure} id="inspector" title="State after step ${player.now}"><${Inspector} run=${run} now=${player.now} /><//>`}
        <${Explanation} ...${{ backend, check, request, protocol, onRepair }}
          onBreak=${(/** @type {Break} */ b) => change({ params: b.setup.params, faults: b.setup.faults, timing: b.timing })} />
      </section>
    </div>`;
}
