// @ts-check
// The exhaustive check of the settings on screen: its answer in the terminal's sentences,
// and which run to show for it.

import { html, useRef } from './vendor/preact.js';
import { fresh, useQuery } from './hooks.js';
import { Busy, ErrorNote, OutOfDate, QueryStatus, Verdict, capital, unbroken } from './parts.js';
import { useHasPendingChange, useResult } from './results.js';

/** @typedef {ReturnType<typeof useCheck>} CheckState */

/**
 * Requests the verdict first. For the verdicts in `explained`, the limit, the repairs and the
 * effect of other faults follow.
 * @param {Backend} backend
 * @param {CheckRequest | null} request
 */
export function useCheck(backend, request, explained = ['safe', 'unsafe']) {
  const query = useResult(backend, 'check', request && { ...request, brief: true }, { wait: 150 });
  const details = useQuery(backend, 'check', explained.includes(fresh(query)?.verdict ?? '') ? { ...request, brief: true, explain: true } : null);
  return { query, details, result: query.result, stale: query.stale, current: Boolean(fresh(query)) };
}

/** @param {CheckState} check @returns {import('./outcome.js').Evidence} */
export const evidenceOf = ({ query, details, result, stale }) => ({ result: stale ? undefined : result, except: fresh(details)?.answer.except, busy: query.busy });

/**
 * Chooses between a schedule and the counterexample of the same settings. The counterexample
 * takes the place of a schedule that misses its violation.
 * @param {Query<Run>} schedule @param {CheckState} check
 * @param {boolean} always prefer the counterexample even to a schedule that fails
 */
export function useShown(schedule, check, always = false) {
  const found = check.result?.run;
  const missed = !schedule.result?.violations.some((v) => v.property === found?.violations[0].property);
  // Not every fault of every protocol fits the schedule.
  const unplayable = schedule.error?.field === 'script' && schedule.error.message;
  // While a slider moves, an outdated counterexample stays if it was on screen, and so does a schedule.
  const wasFound = useRef(false);
  const isFound = wasFound.current = found !== undefined && (always || Boolean(unplayable) || (missed && (!check.stale || wasFound.current)));
  const error = check.query.error ?? (unplayable ? undefined : schedule.error);
  const busy = schedule.busy || check.query.busy; // either answer can replace the run
  if (isFound) return { isFound, missed, unplayable, error, busy, run: found, stale: check.stale };
  return { isFound, missed, unplayable, error, busy, run: unplayable ? undefined : schedule.result, stale: schedule.stale };
}

/** @param {{reason: string | false}} props */
export const Unplayable = ({ reason }) => reason && html`<p class="hint" id="unplayable">No simple schedule: ${reason}.</p>`;

/** The most complete answer that is up to date. @param {CheckState} check */
const answerOf = ({ details, result, stale }) => (stale ? result : fresh(details) ?? result)?.answer;

/** Shows `a command` in a sentence as code. @param {string} text */
const withCode = (text) => text.split('`').map((part, i) => (i % 2 ? html`<code>${unbroken(part)}</code>` : unbroken(part)));

/** Moves the view and the focus to a section. @param {string} id */
function reveal(id) {
  document.getElementById(id)?.scrollIntoView();
  document.getElementById(id)?.focus();
}

/** Returns to the verdict after a button below it has changed the settings, and is about to go. */
export function focusVerdict() {
  document.getElementById('headline')?.focus({ preventScroll: true });
  window.scrollTo(0, 0);
}

/** @param {{check: CheckState}} props */
function Headline({ check }) {
  const { query, details, result, stale } = check;
  const answer = answerOf(check);
  if (!result || !answer) {
    return html`<span class="verdict ${query.error || query.cancelled ? '' : 'checking'}">NOT DECIDED</span>
      <strong>${query.error || query.cancelled ? 'These settings were not checked' : 'Checking every schedule'}</strong>`;
  }
  const safe = result.verdict === 'safe';
  const except = safe && (answer.except || (!answer.exposed && (details.busy ? 'other faults are being checked' : 'this says nothing about other faults')));
  return html`<${Verdict} verdict=${result.verdict} />
      <span><strong>${safe ? answer.clause : capital(answer.clause)}</strong>${except && html`; <span class=${answer.except ? 'except' : 'soft'}>${except}</span>`}</span>
      ${stale && html`<${OutOfDate} />`}`;
}

/**
 * error is that of the settings. more is the id of the section with the details.
 * @param {{check: CheckState, error?: EngineError, more: string, children: unknown}} props
 */
export function VerdictBar({ check, error, more, children }) {
  const { query, result, stale } = check;
  const answer = answerOf(check);
  const isPending = useHasPendingChange(); // then a field shows the error, or it is about earlier settings
  return html`<div class="verdict-bar">
    <div id="verdict" role="status" class=${stale ? 'stale' : ''}>
      <p class="headline" id="headline" tabindex="-1"><${Headline} check=${check} /></p>
      ${answer && html`<p class="claim-text">${withCode(answer.sentences.join(' '))}</p>`}
    </div>
    <div class="buttons">${!query.error && html`<${QueryStatus} query=${query} what="Checking" />`}
      <${ErrorNote} error=${isPending ? undefined : error} />
      ${result && !stale && html`${children}<button class="small" id="why" onClick=${() => reveal(more)}>${result.verdict === 'unsafe' ? 'Repairs' : 'Details'}</button>`}</div>
  </div>`;
}

/** A finding that the run on screen would hide. @param {{finding: FurtherFinding}} props */
function Finding({ finding }) {
  return html`<section class="finding">
    <h3>${finding.heading}</h3>
    <p>${withCode(finding.sentences.join(' '))}</p>
    <ol>${finding.steps.map(({ number, time, text, fault, outcome }) => html`<li value=${number}>
      ${time && `${time} `}${text}${fault && html` <strong>[fault: ${fault}]</strong>`}${outcome && html` <strong>[${outcome}]</strong>`}</li>`)}</ol>
    <dl class="figures">${finding.fix && html`<dt>Fix</dt><dd>${withCode(finding.fix)}</dd>`}
      ${finding.verify && html`<dt>Verify</dt><dd><code>${unbroken(finding.verify)}</code></dd>`}
      ${finding.draw && html`<dt>Draw</dt><dd><code>${unbroken(finding.draw)}</code></dd>`}</dl>
  </section>`;
}

/** The rest of the terminal's answer: the faults that a SAFE left out, the fix, the assumptions. @param {{check: CheckState}} props */
export function Advice({ check }) {
  const answer = answerOf(check);
  if (!answer || check.stale) return null;
  return html`<div class="advice" id="advice" tabindex="-1">
    ${check.details.busy && html`<${Busy} what="Checking the other faults" />`}
    ${answer.exposed && html`<p>${answer.exposed}</p>`}
    ${answer.risks.length > 0 && html`<ul>${answer.risks.map((text) => html`<li>${withCode(capital(text))}</li>`)}</ul>`}
    <dl class="figures">${answer.facts.map(({ label, texts, command }) => html`<dt>${label}</dt>
      <dd>${texts.map((text) => html`<div>${command ? html`<code>${unbroken(text)}</code>` : withCode(text)}</div>`)}</dd>`)}</dl>
    ${answer.findings.map((finding) => html`<${Finding} finding=${finding} />`)}
  </div>`;
}
