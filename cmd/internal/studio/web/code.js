// The Code tab: a lock's client and its recipe, in a language that they exist in.

import { html } from './vendor/preact.js';
import { Extras } from './extras.js';
import { inPageWords, languageNames } from './labels.js';
import { LessonLink } from './lessons.js';
import { Busy, Choice, CopyButton, Disclosure, ErrorNote, OutOfDate, download } from './parts.js';
import { useResult } from './results.js';
import { ProtocolPicker } from './settings.js';
import { hasToken, ofLock, protocolOf, valueOf } from './state.js';

/** @param {{recipe: Recipe, isShown: boolean, onShow: () => void}} props */
function AboutRecipe({ recipe, isShown, onShow }) {
  const about = `the recipe for ${recipe.for === 'version-check' ? 'a version check under any lock' : recipe.for}`;
  if (!isShown) {
    return html`<p class="lead" id="recipe">This Go package is a lock client. For a whole job that reads and then writes, see${' '}
      <button class="link" onClick=${onShow}>${recipe.file}</button>, ${about}.</p>`;
  }
  return html`<p class="lead" id="recipe">This is ${about}: a whole job that reads and then writes. It does not use your settings.
    ${recipe.warning && html` <span class="caveat">Note that ${recipe.warning}.</span>`}</p>`;
}

/** @param {Language} language */
const optionOf = ({ name, isGeneric }) => [name, isGeneric ? `${languageNames[name]} (generic)` : languageNames[name]];

/** @param {TabProps} props */
export function CodeTab({ backend, state: linked, catalog, onState, openTab }) {
  const state = { ...ofLock(linked), language: linked.language, file: linked.file, fence: linked.fence, isBorrowed: false };
  const choose = (/** @type {Partial<State>} */ choice, push = true) => onState({ ...state, ...choice }, push);
  const protocol = protocolOf(catalog, state.protocol);
  // The Race tab opens without fencing to show the bug, which is not the code to copy.
  const canFence = valueOf(state, protocol, 'guard') === 'none' && hasToken(protocol);
  const setup = { protocol: state.protocol, params: state.params, faults: '' };
  const asked = useResult(backend, 'code', { setup, language: state.language, fence: canFence && state.fence });
  const { languages = [], language, files = [], notes = [], recipe, warning } = (!asked.error && asked.result) || {};
  const file = files.find((f) => f.name === state.file) ?? files[0];
  const showsRecipe = recipe !== undefined && file.name === recipe.file;
  const showsClient = file !== undefined && !showsRecipe;

  const controls = { ...state, params: state.params.guard === 'none' ? { guard: 'none' } : {} };
  // Without a guard, the notes are a warning and stay open.
  const guarded = canFence ? state.fence : valueOf(state, protocol, 'guard') !== 'none';
  const labelOfFile = (/** @type {string} */ name) => (files.some((f) => f.name === name && f.isGeneric) ? `${name} (generic)` : name);
  const noteList = html`<ul class="notes">${notes.map((note) => html`<li key=${note}>${note}</li>`)}</ul>`;
  return html`<div class="toolbar">
      <${ProtocolPicker} protocols=${catalog.protocols} value=${protocol.name}
        onPick=${(/** @type {string} */ lock) => choose({ protocol: lock, params: {}, file: '', fence: true })} />
      ${languages.length > 0 && html`<div class="languages"><${Choice} legend="Language" name="language" options=${languages.map(optionOf)}
        value=${asked.stale ? state.language || language : language} onPick=${(/** @type {string} */ picked) => choose({ language: picked, file: '' })} />
        ${[...languages, ...files].some((item) => item.isGeneric) && html`<p class="hint">Generic: a version check that suits any lock, with no code for ${protocol.name}.</p>`}</div>`}
      ${canFence && showsClient && html`<${Choice} legend="Client" name="fence" value=${state.fence} options=${[[true, 'With fencing'], [false, 'Without']]}
        onPick=${(/** @type {boolean} */ fence) => choose({ fence })} />`}
      <${Extras} ...${{ state, catalog, onState, controls }} />
    </div>
    <${ErrorNote} error=${inPageWords(asked.error, protocol)} />
    ${asked.busy && !file && html`<${Busy} what="Generating" />`}
    <div id="code" class=${asked.stale ? 'stale' : ''}>
      ${asked.result && !asked.error && html`<h2 id="code-heading">${file?.heading ?? `There is no code for ${protocol.name}`} ${asked.stale && html`<${OutOfDate} />`}</h2>`}
      ${recipe && html`<${AboutRecipe} recipe=${recipe} isShown=${showsRecipe} onShow=${() => choose({ file: recipe.file })} />`}
      ${warning && html`<p class="lead caveat" id="code-warning">${warning}</p>`}
      <p class="lead"><${LessonLink} id="fencing" ...${{ catalog, openTab }} /></p>
      ${showsClient && guarded ? notes.length > 0 && html`<${Disclosure} id="limits" title="Conditions of this client">${noteList}<//>` : !showsRecipe && noteList}
      ${file && html`<${Tabs} label="Files" names=${files.map((f) => f.name)} labelOf=${labelOfFile} value=${file.name} onPick=${(/** @type {string} */ name) => choose({ file: name }, false)} />
        <div role="tabpanel" id="file-panel" aria-label=${file.name}>
          <div class="buttons file-buttons"><${CopyButton} text=${file.text} label=${'Copy ' + file.name} />
            <button type="button" onClick=${() => download(file)}>Download</button></div>
          <pre class="code" tabindex="0" role="region" aria-label=${'Text of ' + file.name}><code>${file.text}</code></pre>
        </div>`}
    </div>`;
}

// Tabs is a list of tabs in which the arrow keys move.
export function Tabs({ label, names, labelOf, value, onPick }) {
  const onKey = (event) => {
    const move = { ArrowLeft: -1, ArrowRight: 1, Home: -names.length, End: names.length }[event.key];
    if (!move) return;
    event.preventDefault();
    const to = Math.max(0, Math.min(names.length - 1, names.indexOf(value) + move));
    onPick(names[to]);
    event.currentTarget.children[to].focus();
  };
  return html`<div class="tabs" role="tablist" aria-label=${label} onKeyDown=${onKey}>${names.map((n) => html`<button type="button" role="tab" key=${n}
    aria-selected=${n === value} aria-controls="file-panel" tabindex=${n === value ? 0 : -1} onClick=${() => onPick(n)}>${labelOf(n)}</button>`)}</div>`;
}
