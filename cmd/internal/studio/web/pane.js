// @ts-check
// One run on screen: its outcome, its timeline, its status and its steps.

import { html } from './vendor/preact.js';
import { Lanes } from './lanes.js';
import { judge, signs, stepIn } from './outcome.js';
import { OutOfDate } from './parts.js';
import { Timeline } from './timeline.js';

/** The figures of the lock after the current step. @param {{moment: Run['moments'][number]}} props */
function Status({ moment }) {
  const stored = moment.noLowest ? [] : [['Storage’s token', moment.lowest || 'none']];
  const figures = [['Lock', moment.status], ['Token', moment.token || 'none'], ...stored, ['Waiting', moment.waiting]];
  return html`<dl class="lock-figures">${figures.map(([name, value]) => html`<div><dt>${name}</dt> <dd>${value}</dd></div>`)}</dl>`;
}

/**
 * role is "selected" or "other" where two runs stand side by side. span is the length
 * of the timeline in seconds; without it there is none. note is a warning about the run. reason replaces
 * the run's own, and children its steps.
 * @param {{run: Run, title: string, step: State['step'], onStep: Player['goto'], stale: boolean,
 *   evidence: import('./outcome.js').Evidence, role?: string, span?: number, note?: string, reason?: string, children?: unknown}} props
 */
export function Pane({ run, title, step, onStep, stale, evidence, role = '', span, note, reason = run.reason, children }) {
  const outcome = judge(run, stale ? { busy: evidence.busy } : evidence);
  const now = stepIn(run, step);
  const timed = run.moments.at(-1)?.time && run.view.clients.length > 1 && run.view.known.holds && !run.view.first;
  return html`<div class="pane ${role} ${stale ? 'stale' : ''}" data-outcome=${outcome.tone}>
    <div class="summary">
      <h2><span>${title}: <span class=${outcome.tone}><span aria-hidden="true">${'sign' in outcome ? outcome.sign : signs[outcome.tone]} </span>${outcome.title}</span></span>
        ${stale ? html`<${OutOfDate} />` : role === 'selected' && html`<span class="badge">selected</span>`}</h2>
      <p>${!outcome.uneventful && html`<button class="link" data-go="outcome" onClick=${() => onStep(null)}>Step ${outcome.step}</button>: `}${outcome.text}</p>
      ${note && html`<p class="caveat">${note}</p>`}
      ${reason && html`<p class="reason">${reason}</p>`}
      <p class="scope">${outcome.scope}${'except' in outcome && outcome.except && html` <span class="except">${outcome.except}.</span>`}</p>
      ${span && timed ? html`<${Timeline} ...${{ run, now, span }} />` : null}
      ${run.moments[now]?.status && html`<${Status} moment=${run.moments[now]} />`}
    </div>
    ${children ?? html`<${Lanes} ...${{ run, now, onStep }} label="Steps: ${title}" />`}
  </div>`;
}
