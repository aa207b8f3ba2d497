// @ts-check
// Stepping through a run: by buttons, by keys, or as an animation.

import { html, useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { useLatest, useWindow } from './hooks.js';
import { lastOf, stepIn } from './outcome.js';
import { sentence } from './parts.js';

const playTime = 5000; // milliseconds for a whole run
const calmPace = 1200; // milliseconds per step with reduced motion

/** @type {Params} */
const keys = { ' ': 'next', ArrowRight: 'next', j: 'next', ArrowLeft: 'previous', k: 'previous', Home: 'first', End: 'last', v: 'outcome', p: 'play' };

/** Reports whether the browser or the focused element needs a key. @param {KeyboardEvent} event */
function isTaken({ target, key, ctrlKey, metaKey, altKey, defaultPrevented }) {
  if (ctrlKey || metaKey || altKey || defaultPrevented) return true;
  const within = (/** @type {string} */ selector) => target instanceof Element && target.closest(selector) !== null;
  return within('select, .editor, [popover], [role=grid], input[type=text], input[type=number]') ||
    (key.length > 1 && within('input[type=range], input[type=radio]')) || (key === ' ' && within('button, input, summary'));
}

/**
 * @param {Run | undefined} run
 * @param {State['step']} step
 * @param {(step: State['step']) => void} select
 * @param {{stale: boolean, shortcuts?: boolean, opening?: number}} options stale says that the run is out
 *   of date. opening is the step to show until one is selected, if that is not the outcome.
 * @returns {Player}
 */
export function usePlayer(run, step, select, { stale, shortcuts = true, opening }) {
  // A step that was selected in an outdated run means nothing in the next one.
  const isOfStaleRun = useRef(false);
  useLayoutEffect(() => {
    if (isOfStaleRun.current) select(null);
    isOfStaleRun.current = false;
  }, [run]);

  const [played, setPlayed] = useState(/** @type {Run | null} */ (null));
  const playing = played === run;
  const [now, last, outcome] = run ? [stepIn(run, step ?? opening ?? null), lastOf(run), stepIn(run, null)] : [0, 0, 0];
  const onStep = (/** @type {State['step']} */ n) => {
    isOfStaleRun.current = stale;
    select(n === null && opening !== undefined ? outcome : n);
  };
  const latest = useLatest(onStep);
  const goto = (/** @type {State['step']} */ n) => {
    setPlayed(null);
    if (run) onStep(n === null ? n : stepIn(run, n));
  };
  /** @type {Player['actions']} */
  const actions = {
    first: () => goto(0), previous: () => goto(now - 1), next: () => goto(now + 1), last: () => goto(last), outcome: () => goto(null),
    play() {
      if (!playing && now >= outcome) onStep(0);
      setPlayed(playing ? null : run ?? null);
    },
  };
  useLayoutEffect(() => {
    if (!playing) return undefined;
    const pace = matchMedia('(prefers-reduced-motion)').matches ? calmPace : Math.min(600, playTime / outcome);
    const timer = setTimeout(() => {
      if (now + 1 >= outcome) setPlayed(null);
      latest.current(now + 1 >= outcome ? null : now + 1);
    }, pace);
    return () => clearTimeout(timer);
  }, [playing, now]);
  useWindow('keydown', (event) => {
    if (!run || !shortcuts || !Object.hasOwn(keys, event.key) || isTaken(event)) return;
    event.preventDefault();
    actions[keys[event.key]]();
  });
  return { now, playing, goto, actions };
}

/** @param {Run} run @param {number} now */
export const stepText = (run, now) => (now > 0 ? sentence(run.view.steps[now - 1].say || run.view.steps[now - 1].name) : 'The initial state.');

/** @param {{run: Run, player: Player, children: unknown}} props */
export function Controls({ run, player: { now, playing, goto, actions }, children }) {
  return html`<div class="controls" role="group" aria-label="Steps">
    <button class="main" data-go="play" onClick=${actions.play}>${playing ? 'Stop' : 'Play'}</button>
    <button data-go="previous" aria-label="Previous step" aria-disabled=${now === 0} onClick=${actions.previous}>←</button>
    <button data-go="next" aria-label="Next step" aria-disabled=${now === lastOf(run)} onClick=${actions.next}>→</button>
    <input type="range" aria-label="Step" min="0" max=${lastOf(run)} value=${now} onInput=${(/** @type {{target: HTMLInputElement}} */ e) => goto(e.target.valueAsNumber)} />
    <span class="position" aria-live=${playing ? 'off' : 'polite'} aria-atomic="true">Step ${now} of ${lastOf(run)}<span class="sr">: ${stepText(run, now)}</span></span>
    ${children}
  </div>`;
}

const help = {
  'Next step': ['→', 'j', 'Space'], 'Previous step': ['←', 'k'], 'First, last step': ['Home', 'End'], Outcome: ['v'],
  'Play, stop': ['p'], 'Check, in the editor': ['Ctrl+Enter'], 'Close a menu': ['Esc'], 'This list': ['?'],
};

export function Shortcuts() {
  useWindow('keydown', (event) => event.key === '?' && !isTaken(event) && document.getElementById('keys-menu')?.togglePopover());
  return html`<button id="keys" popovertarget="keys-menu">Shortcuts</button>
    <dl id="keys-menu" popover="auto">${Object.entries(help).map(([what, names]) => html`<div><dt>${what}</dt><dd>${names.map((k) => html`<kbd>${k}</kbd>`)}</dd></div>`)}</dl>`;
}
