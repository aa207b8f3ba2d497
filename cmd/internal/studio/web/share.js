// @ts-check
// The Share menu: the link, and files of what the current tab shows.

import { createContext, html, useContext, useLayoutEffect, useState } from './vendor/preact.js';
import { useRerenderOn } from './hooks.js';
import { fragmentOf } from './link.js';
import { CopyButton, ErrorNote, download } from './parts.js';

/**
 * What a tab shows. The run on screen is the counterexample of the check, unless run is the request
 * of a schedule, or example is set. current: the verdict and the run belong to these requests.
 * @typedef {{check?: CheckRequest, current?: boolean, hasRun?: boolean, run?: object, example?: boolean, model?: TextFile}} Shown
 */

export const ShareContext = createContext({ current: /** @type {Shown} */ ({}) });

/** Tells the menu what a tab shows. @param {Shown} shown */
export function useShare(shown) {
  const ref = useContext(ShareContext);
  useLayoutEffect(() => {
    ref.current = shown;
    window.dispatchEvent(new Event('shown'));
    return () => { ref.current = {}; };
  });
}

const formats = [
  ['html', 'HTML file', 'interactive, opens anywhere'],
  ['svg', 'Picture', 'SVG, for a slide'],
  ['md', 'Markdown', 'for an issue or review'],
  ['suite', 'CI suite', 'pins this verdict'],
];
const dataFormats = [['json', 'JSON'], ['itf', 'ITF'], ['dot-lanes', 'Graphviz'], ['mermaid', 'Mermaid']];

/** These hold nothing but a run. */
const runFormats = ['svg', 'itf', 'dot-lanes', 'mermaid'];

const isLoopback = /^(127(\.\d+){3}|\[::1\]|(.*\.)?localhost)$/.test(location.hostname);

/** @param {TabProps} props */
function Menu({ backend, state }) {
  useRerenderOn('shown');
  const { check, current, hasRun, run, example, model } = useContext(ShareContext).current;
  const [status, setStatus] = useState(/** @type {{text?: string, error?: unknown}} */ ({}));
  useLayoutEffect(() => setStatus({}), [current]);
  const offered = (/** @type {string[][]} */ all) => all.filter(([format]) => hasRun || !runFormats.includes(format));
  const save = async (/** @type {string} */ format) => {
    if (!current) {
      const advice = model && !state.checked ? 'Press Check first.' : 'Save it once the check has finished.';
      setStatus({ error: new Error(`Nothing was saved: the result is missing or out of date. ${advice}`) });
      return;
    }
    setStatus({ text: 'Writing…' });
    try {
      const file = await backend.ask('export', { format, ...check, run, example }, { desk: 'extra' });
      download(file);
      setStatus({ text: `Saved ${file.name}.${model && format === 'suite' ? ` Keep ${model.name} beside it.` : ''}` });
    } catch (error) {
      setStatus({ error });
    }
  };
  return html`<${CopyButton} label="Copy link" text=${location.href.split('#')[0] + fragmentOf(state)} />
    ${isLoopback && html`<p class="hint" id="local-link">A link to ${location.hostname} opens only on this computer.${check && ' To show someone else, send a file:'}</p>`}
    ${model && html`<button data-format="model" onClick=${() => download(model)}>Your spec <span class="hint">${model.name}</span></button>`}
    ${check && html`${offered(formats).map(([format, name, use]) => html`<button data-format=${format} onClick=${() => save(format)}>${name} <span class="hint">${use}</span></button>`)}
      <div class="buttons">${offered(dataFormats).map(([format, name]) => html`<button class="small" data-format=${format} onClick=${() => save(format)}>${name}</button>`)}</div>`}
    <p role="status" class="hint">${status.text}</p><${ErrorNote} error=${status.error} />`;
}

/** @param {TabProps} props */
export function Share(props) {
  const [open, setOpen] = useState(false);
  return html`<button id="share" popovertarget="share-menu">Share</button>
    <div id="share-menu" popover="auto" onToggle=${(/** @type {ToggleEvent} */ e) => setOpen(e.newState === 'open')}>${open && html`<${Menu} ...${props} />`}</div>`;
}
