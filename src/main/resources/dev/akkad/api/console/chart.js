// A time series chart. The lines and axes are SVG; the legend and the tooltip are text.
import { html, useLayoutEffect, useRef, useState } from './preact.js';
import { clock, millis, number, optional, size, visible } from './text.js';

/**
 * @typedef {{name: string, values: (number | null)[]}} Series
 * @typedef {object} Props
 * @property {string} title
 * @property {keyof typeof UNITS} unit
 * @property {number[]} times
 * @property {Series[]} series
 * @property {number} begin
 * @property {number} end
 * @property {number} selected the index whose values the legend shows
 */

/** @typedef {(value: number) => number} Scale from a time or a value to pixels */

const HEIGHT = 136;
const MARGIN = { top: 8, right: 24, bottom: 22, left: 54 };
/** The least distance between two labels, in pixels. */
const SPACE = { time: 64, value: 22 };
const COLOURS = ['#3b76f0', '#e08a12', '#14a38b', '#b05ce0', '#e0558a', '#7f9c1c', '#1aa3d1', '#8b7f73'];
const TIME_STEPS = [1000, 60_000, 3_600_000].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((count) => count * unit));
const DECIMAL_STEPS = Array.from({ length: 30 }, (_, i) => [1, 2, 5][i % 3] * 10 ** Math.floor(i / 3));
const BINARY_STEPS = Array.from({ length: 50 }, (_, i) => 2 ** i);
/** `least` is the lowest top of the axis, so that noise does not fill an idle chart. */
const UNITS = {
  count: { format: number, least: 4, steps: DECIMAL_STEPS },
  micros: { format: millis, least: 2000, steps: DECIMAL_STEPS },
  bytes: { format: size, least: 4096, steps: BINARY_STEPS },
};

/** @param {number} index */
const colour = (index) => COLOURS[index % COLOURS.length];

/**
 * The multiples of the smallest step that divides a range into at most `parts`.
 * @type {(from: number, to: number, steps: number[], parts: number) => number[]}
 */
function ticks(from, to, steps, parts) {
  const step = steps.find((each) => (to - from) / each <= parts);
  if (!step) return [];
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

/** @param {{times: number[], x: Scale}} props */
function TimeAxis({ times, x }) {
  const length = times.every((at) => at % 60_000 === 0) ? 5 : 8;
  return html`<g class="scale" text-anchor="middle">
    ${times.map((at) => html`<text x=${x(at)} y=${HEIGHT - 6}>${clock(at).slice(0, length)}</text>`)}
  </g>`;
}

/** @param {{values: number[], format: (value: number) => string, y: Scale, right: number}} props */
const ValueAxis = ({ values, format, y, right }) => html`<g class="scale" text-anchor="end">
  ${values.map((value) => html`<path d="M${MARGIN.left},${y(value)}H${right}" />
    <text x=${MARGIN.left - 5} y=${y(value) + 4}>${value ? format(value).replace('.0 ', ' ') : '0'}</text>`)}
</g>`;

/** A line with its area, interrupted where a point is null. @param {{points: (number[] | null)[]}} props */
function Line({ points }) {
  /** @type {number[][][]} */
  const runs = [];
  points.forEach((point, i) => {
    if (point && !points[i - 1]) runs.push([]);
    if (point) runs[runs.length - 1].push(point);
  });
  return runs.map((run) => (run.length === 1
    ? html`<circle cx=${run[0][0]} cy=${run[0][1]} r="2" />`
    : html`<path class="area" d="M${run.join(' ')}V${HEIGHT - MARGIN.bottom}H${run[0][0]}" />
      <path class="curve" d="M${run.join(' ')}" />`));
}

/** @param {{current: HTMLElement | null}} parent */
function useWidth(parent) {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const element = /** @type {HTMLElement} */ (parent.current);
    const resizing = new ResizeObserver(() => setWidth(element.clientWidth));
    resizing.observe(element);
    return () => resizing.disconnect();
  }, []);
  return width;
}

/** @param {Props & {index: number}} props */
const Values = ({ series, unit, index }) => series.map(({ name, values }, i) => html`<span class="series">
  <span class="swatch" style=${{ color: colour(i) }}></span>
  ${visible(name)} <strong>${optional(values[index], UNITS[unit].format)}</strong>
</span>`);

/** @param {Props} props */
export function Chart(props) {
  const { title, times, series, begin, end, selected } = props;
  const { format, least, steps } = UNITS[props.unit];
  const parent = useRef(/** @type {HTMLElement | null} */ (null));
  const width = Math.max(1, useWidth(parent) - MARGIN.left - MARGIN.right);
  const height = HEIGHT - MARGIN.top - MARGIN.bottom;
  const [pointer, setPointer] = useState(/** @type {number | null} */ (null));
  const shown = [...times.keys()].filter((i) => times[i] >= begin && times[i] <= end);
  const top = Math.max(least, ...series.map(({ values }) => 1.15 * Math.max(...shown.map((i) => values[i] ?? 0))));
  /** @type {Scale} */
  const x = (time) => MARGIN.left + (width * (time - begin)) / Math.max(1, end - begin);
  /** @type {Scale} */
  const y = (value) => MARGIN.top + height * (1 - value / top);
  /** @type {(time: number, value: number | null) => number[] | null} */
  const point = (time, value) => (typeof value === 'number' ? [x(time), y(value)] : null);
  /** @param {number} i */
  const distance = (i) => Math.abs(x(times[i]) - (pointer ?? 0));
  const nearest = shown.reduce((best, i) => (distance(i) < distance(best) ? i : best), shown[0]);
  const cursor = pointer !== null && shown.length > 0 && x(times[nearest]);
  return html`<figure class="chart">
    <figcaption>${title}</figcaption>
    <div class="plot" ref=${parent} aria-hidden="true" onPointerLeave=${() => setPointer(null)}
      onPointerMove=${(/** @type {PointerEvent} */ event) => setPointer(event.offsetX)}>
      <svg width="100%" height=${HEIGHT}>
        <${TimeAxis} times=${ticks(begin, end, TIME_STEPS, width / SPACE.time)} x=${x} />
        <${ValueAxis} values=${ticks(0, top, steps, height / SPACE.value)} format=${format} y=${y}
          right=${MARGIN.left + width} />
        ${series.map(({ values }, index) => html`<g color=${colour(index)} fill=${colour(index)}>
          <${Line} points=${shown.map((i) => point(times[i], values[i]))} />
        </g>`)}
        ${cursor && html`<path class="crosshair" d="M${cursor},${MARGIN.top}v${height}" />`}
      </svg>
    </div>
    <div class="legend"><${Values} ...${props} index=${selected} /></div>
    ${cursor && html`<div role="tooltip" class=${cursor > MARGIN.left + width / 2 ? 'flipped' : ''}
      style=${{ left: cursor }}>
      <small>${clock(times[nearest])}</small>
      <${Values} ...${props} index=${nearest} />
    </div>`}
  </figure>`;
}
