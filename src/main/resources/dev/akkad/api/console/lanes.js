// Periods on a time axis, and the slider that selects a moment on it.
import { html } from './preact.js';
import { visible } from './text.js';

/**
 * @typedef {{from: number, to: number, tone: string, label: string}} Mark
 * @typedef {{begin: number, end: number, format: (time: number) => string}} Axis
 */

/** The class that colours a term. @param {number} term */
export const tint = (term) => `tint-${term % 6}`;

/** Joins adjacent marks that have the same label. @param {Mark[]} marks */
function joined(marks) {
  /** @type {Mark[]} */
  const all = [];
  for (const mark of marks) {
    const last = all.at(-1);
    if (last?.label === mark.label && last.to >= mark.from) last.to = mark.to;
    else all.push({ ...mark });
  }
  return all;
}

/** @param {Axis & {name: string, marks: Mark[], at?: number, isContinued?: boolean}} props */
export function Lane({ name, isContinued, begin, end, format, marks, at }) {
  /** @param {number} time */
  const percent = (time) => (100 * Math.max(0, Math.min(end, time) - begin)) / Math.max(1, end - begin);
  return html`<small title=${name}>${!isContinued && name}</small>
    <div class="lane" role="group" aria-label=${name}>
      ${joined(marks).map(({ from, to, tone, label }) => html`<div class="mark ${tone}"
        style=${{ left: `${percent(from)}%`, right: `${100 - percent(to)}%` }}
        title="${visible(label)}: ${format(from)} to ${format(to)}"><span>${visible(label)}</span></div>`)}
      ${at !== undefined && html`<div class="cursor" style=${{ left: `${percent(at)}%` }}></div>`}
    </div>`;
}

/** @param {Axis & {at: number, onMove: (time: number) => void}} props */
export function Slider({ begin, end, format, at, onMove }) {
  /** @param {{target: HTMLInputElement}} event */
  const move = ({ target }) => onMove(Number(target.value));
  return html`<input type="range" aria-label="Moment" aria-valuetext=${format(at)} min=${begin} max=${end} step="any"
      value=${at} onInput=${move} />
    <${Ticks} begin=${begin} end=${end} format=${format} />`;
}

/** @param {Axis} props */
export const Ticks = ({ begin, end, format }) => html`<small class="ticks">
  ${[begin, (begin + end) / 2, end].map((time) => html`<span>${format(time)}</span>`)}
</small>`;
