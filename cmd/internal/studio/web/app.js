// @ts-check
// The frame of the page: header, tabs, and the state that the URL mirrors.

import { html, useErrorBoundary, useRef, useState } from './vendor/preact.js';
import { open } from './backend.js';
import { CodeTab } from './code.js';
import { Replacements, useWindow } from './hooks.js';
import { LessonsTab } from './lessons.js';
import { fragmentOf, stateOf, tabs } from './link.js';
import { Choice, ErrorNote } from './parts.js';
import { Shortcuts } from './player.js';
import { PlaygroundTab } from './playground.js';
import { QueueTab } from './queue.js';
import { RaceTab } from './race.js';
import { RedlockTab } from './redlock.js';
import { PendingChanges } from './results.js';
import { Share, ShareContext } from './share.js';
import { initial, ofLock } from './state.js';
import { session } from './storage.js';

/** @type {Record<string, (props: TabProps) => unknown>} */
const panels = { race: RaceTab, playground: PlaygroundTab, queue: QueueTab, redlock: RedlockTab, code: CodeTab, lessons: LessonsTab };

/** The tab whose settings a tab uses. @param {string} tab */
const ownerOf = (tab) => (tab === 'lessons' ? 'race' : tab);

/** Keeps the state and the URL in step, and remembers the settings of each tab. @param {Catalog} catalog */
function useLink(catalog) {
  const [{ state, ignored }, set] = useState(() => stateOf(location.hash, catalog));
  const timer = useRef(0);
  const replacements = useRef(0);
  const remember = () => {
    if (state.isBorrowed) return;
    session.set(ownerOf(state.tab), fragmentOf(state));
    if (state.tab === 'code') session.set('language', state.language); // it outlasts the lock
  };
  /** @type {TabProps['onState']} */
  const onState = (next, push) => {
    if (timer.current && push) history.replaceState(null, '', fragmentOf(state));
    clearTimeout(timer.current);
    if (push) replacements.current++;
    set({ state: next, ignored: [] });
    const picksLock = next.tab === state.tab && next.protocol !== state.protocol;
    if (picksLock) session.set('code', ''); // the Code tab follows the lock that was picked last
    const write = () => {
      timer.current = 0;
      if (fragmentOf(next) !== location.hash) history[push ? 'pushState' : 'replaceState'](null, '', fragmentOf(next));
    };
    if (push) write();
    else timer.current = setTimeout(write, 200); // browsers limit the rate of history updates
  };
  useWindow('popstate', () => {
    clearTimeout(timer.current);
    remember();
    replacements.current++;
    set(stateOf(location.hash, catalog));
  });
  const openTab = (/** @type {string} */ tab, lesson = '') => {
    remember();
    const saved = session.get(ownerOf(tab));
    const last = saved ? stateOf(saved, catalog).state : initial(catalog, tab);
    const takesLock = tab === 'code' && !saved && state.protocol !== '';
    onState({ ...(takesLock ? { ...ofLock(state), language: session.get('language') ?? '' } : last), tab, lesson }, true);
  };
  return { state, ignored, onState, openTab, replacements: replacements.current };
}

/** Stands in for the tab, whose verdict would not be about what the link's author saw. @param {{ignored: string[], onContinue: () => void}} props */
function Ignored({ ignored, onContinue }) {
  return html`<div class="notice" role="alert" id="ignored"><p><strong>Part of the link cannot be read, so nothing was checked.</strong> It may be truncated.</p>
    <ul>${ignored.slice(0, 12).map((text) => html`<li>${text}</li>`)}${ignored.length > 12 && html`<li>and ${ignored.length - 12} more</li>`}</ul>
    <button onClick=${onContinue}>Continue without that part</button></div>`;
}

/** Replaces the page after an error of its own. @param {{error: Error, again: () => void}} props */
export function Broken({ error, again }) {
  return html`<div class="notice" role="alert" id="failure"><h2>The page failed</h2><p>${String(error?.message ?? error)}</p>
    <button onClick=${again}>Start over</button></div>`;
}

/** @param {{places: {server: boolean, wasm: string}, catalog: Catalog, first: Backend}} props */
export function App({ places, catalog, first }) {
  const [backend, setBackend] = useState(first);
  const [switchError, setSwitchError] = useState(undefined);
  const { state, ignored, onState, openTab, replacements } = useLink(catalog);
  const [error, resetError] = useErrorBoundary();
  const shown = useRef({});
  const switchTo = (/** @type {string} */ name) => open(name, places).then((/** @type {Backend} */ next) => {
    backend.close();
    setSwitchError(undefined);
    setBackend(next);
  }, setSwitchError);
  if (error) return html`<${Broken} error=${error} again=${() => { onState(initial(catalog), true); resetError(); }} />`;
  const props = { backend, catalog, state, onState, openTab };
  return html`<${ShareContext.Provider} value=${shown}>
    <header class="top">
      <h1>lockcheck <span>studio</span></h1>
      <nav class="tabs" aria-label="Sections">${tabs.map((tab) => html`<button data-tab=${tab}
        aria-current=${tab === state.tab ? 'page' : undefined} onClick=${() => openTab(tab)}>${tab}</button>`)}</nav>
      <div class="buttons"><${Shortcuts} /><${Share} ...${props} /></div>
    </header>
    <main>
      ${ignored.length > 0
        ? html`<${Ignored} ignored=${ignored} onContinue=${() => onState(state)} />`
        : html`<${Replacements.Provider} value=${replacements}><${PendingChanges}><${panels[state.tab]} ...${props} /><//><//>`}
    </main>
    <footer>
      <p id="place">${catalog.tool}. ${backend.name === 'browser' ? 'Checks run in this page: nothing leaves your browser.' : 'Checks run in the lockcheck process that serves this page.'}</p>
      ${places.wasm && places.server && html`<${Choice} legend="Run checks in" name="backend" value=${backend.name} onPick=${switchTo}
        options=${[['server', 'lockcheck'], ['browser', 'the browser']]} />`}
      <${ErrorNote} error=${switchError} />
    </footer>
  <//>`;
}
