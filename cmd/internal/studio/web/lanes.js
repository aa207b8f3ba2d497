// @ts-check
// A run as a sequence diagram: a lane per party and a row per step. Each sentence
// stands beside the lanes, so no label can cross an arrow at any width.

import { html, useEffect, useMemo, useRef } from './vendor/preact.js';
import { signs, toneOf } from './outcome.js';
import { capital } from './parts.js';
import { formatSeconds } from './time.js';

const maxRows = 120; // a longer run is drawn around the current step

/** @type {Params} */
const partyNames = { service: 'Lock', storage: 'Storage' };

/** Gives each party a label and an x position. @param {View} view */
function layout(view) {
  let width = 0;
  const lanes = view.parties.map(({ name, kind }) => {
    const label = partyNames[kind] ?? name;
    const size = Math.max(kind === 'node' ? 19 : 28, Math.min(label.length, 12) * 6.5 + 6);
    width += size;
    return { label, size, x: width - size / 2 };
  });
  return { lanes, width };
}

/** Says how a client relates to the lock after a step. @param {View} view @param {string} client @param {number} step */
function holdingOf(view, client, step) {
  const belief = view.belief[step]?.[view.clients.indexOf(client)];
  if (belief?.believes && !belief.holds && view.known.holds) return 'mistaken';
  return belief?.holds || belief?.believes ? 'holding' : '';
}

/** One row of the lanes: the state before the step above, and after it below. @param {View} view @param {Step} step */
function drawRow(view, { number, lane }) {
  const { lanes, width } = layout(view);
  const bars = lanes.flatMap(({ x }, i) => [number - 1, number].flatMap((state, half) => {
    const paused = view.pauses.some((p) => p.lane === i && p.from <= state && state < p.to);
    return [paused && 'paused', holdingOf(view, view.parties[i].name, state) || 'idle'].map((kind) => kind &&
      html`<line class=${kind} x1=${x} x2=${x} y1="${half * 50}%" y2="${half * 50 + 50}%" />`);
  }));
  // A message is drawn in the row in which it arrives.
  const arrows = view.messages.filter((m) => m.to === number).map((m) => {
    const side = Math.sign(m.target - m.source);
    const tip = m.lost ? 'm-3-3l6 6m0-6l-6 6' : `m${-5 * side} -3.5l${5 * side} 3.5l${-5 * side} 3.5`;
    return html`<path class="message ${m.late || m.lost ? 'late' : ''}" d="M${lanes[m.source].x} 0H${lanes[m.target].x - 6 * side}${tip}" />`;
  });
  return html`<span class="drawing" style=${{ width }}><svg aria-hidden="true">${bars}<svg y="50%">${arrows}<circle cx=${lanes[lane].x} r="3.5" /></svg></svg></span>`;
}

/** @param {{run: Run, step: Step, now: number, onStep: (step: number) => void}} props */
function Row({ run, step, now, onStep }) {
  const { number } = step;
  const write = run.writes.find((w) => w.step === number);
  const violated = run.violations.filter((v) => v.step === number).map((v) => v.property).join(', ');
  const tone = violated ? 'bad' : write ? toneOf(write) : step.fault ? 'fault' : '';
  const content = useMemo(() => {
    const { seconds } = run.moments[number];
    const time = (number === 1 || seconds !== run.moments[number - 1].seconds) && formatSeconds(seconds);
    return html`<span class="when">${step.time ? time : number}</span>${drawRow(run.view, step)}
      <span class="say">${signs[tone] && html`<span aria-hidden="true">${signs[tone]} </span>`}${capital(step.say || step.name)}
        ${violated && html` <span class="badge">violates ${violated}</span>`}
        ${run.jump?.step === number && html`<b class="fault remark">${capital(run.jump.says)}</b>`}</span>`;
  }, [run]);
  return html`<li class="row ${tone} ${number > now ? 'future' : ''}" data-step=${number} aria-current=${number === now ? 'step' : undefined}
    onClick=${() => onStep(number)}>${content}</li>`;
}

/** Scrolls the diagram, but not the page, to the current step. @param {HTMLElement} box */
function follow(box) {
  const row = box.querySelector('[aria-current]');
  if (!(row instanceof HTMLElement)) box.scrollTop = 0;
  else box.scrollTop = Math.min(row.offsetTop - 50, Math.max(box.scrollTop, row.offsetTop + row.offsetHeight - box.clientHeight));
}

/** @param {{run: Run, now: number, label: string, onStep: (step: number) => void}} props */
export function Lanes({ run, now, label, onStep }) {
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  useEffect(() => {
    const element = box.current;
    if (!element) return undefined;
    const observer = new ResizeObserver(() => follow(element)); // also fires once at the start
    observer.observe(element);
    return () => observer.disconnect();
  }, [run, now]);
  const { steps } = run.view;
  const from = Math.max(0, Math.min(steps.length - maxRows, now - maxRows / 2));
  return html`<div class="lanes" ref=${box} tabindex="0" role="region" aria-label=${label}>
    <div class="heads" aria-hidden="true"><span class="when"></span>
      ${layout(run.view).lanes.map((lane) => html`<b style=${{ width: lane.size }}>${lane.label}</b>`)}
      <span class="key">${run.view.clients.length > 0 && html`<span><i class="holding"></i>holds</span><span><i class="mistaken"></i>only believes it holds</span>`}<span>→ arrives</span></span></div>
    <ol start=${from + 1}>${steps.slice(from, from + maxRows).map((step) => html`<${Row} key=${step.number} ...${{ run, step, now, onStep }} />`)}</ol>
  </div>`;
}
