// A time series chart. uPlot draws the lines and axes; the legend and the tooltip are text.
import { html, useLayoutEffect, useRef, useState } from './preact.js';
import uPlot from './lib/uplot.js';
import { clock, millis, number, optional, size, visible } from './text.js';

/**
 * @typedef {{name: string, values: (number | null)[]}} Series
 * @typedef {object} Props
 * @property {string} title
 * @property {keyof UNITS} unit
 * @property {number[]} times
 * @property {Series[]} series
 * @property {number} begin
 * @property {number} end
 * @property {number} selected the index whose values the legend shows
 */

const HEIGHT = 136;
const COLOURS = ['#3b76f0', '#e08a12', '#14a38b', '#b05ce0', '#e0558a', '#7f9c1c', '#1aa3d1', '#8b7f73'];
const GRID = '#8892a42b';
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

/** The indexes of values between two gaps, which no line would show. @param {uPlot} plot @param {number} series */
function isolated({ data }, series) {
  /** @param {number} index */
  const has = (index) => typeof data[series][index] === 'number';
  return [...data[series].keys()].filter((index) => has(index) && !has(index - 1) && !has(index + 1));
}

/**
 * @param {HTMLElement} parent
 * @param {{current: Props}} props
 * @param {(plot: uPlot) => void} onPointer
 */
function createPlot(parent, props, onPointer) {
  const { format, least, steps } = UNITS[props.current.unit];
  const style = getComputedStyle(parent);
  const axis = { stroke: () => style.color, font: `11px ${style.fontFamily}`, ticks: { show: false } };
  /** @type {(plot: uPlot, ticks: number[]) => string[]} */
  const timeLabels = (_, ticks) =>
    ticks.map((at) => clock(at).slice(0, ticks.every((tick) => tick % 60_000 === 0) ? 5 : 8));
  /** @type {(plot: uPlot, ticks: number[]) => string[]} */
  const valueLabels = (_, ticks) => ticks.map((value) => (value ? format(value).replace('.0 ', ' ') : '0'));
  /** @type {(plot: uPlot, min: number, max: number) => number[]} */
  const valueRange = (_, __, max) => [0, Math.max(least, 1.15 * max)];
  return new uPlot({
    width: parent.clientWidth,
    height: HEIGHT,
    ms: 1,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false } },
    scales: { x: { range: () => [props.current.begin, props.current.end] }, y: { range: valueRange } },
    axes: [
      { ...axis, size: 22, space: 64, values: timeLabels, grid: { show: false } },
      { ...axis, size: 54, space: 22, values: valueLabels, incrs: steps, grid: { stroke: GRID, width: 1 } },
    ],
    series: [{}, ...props.current.series.map((_, i) =>
      ({ stroke: colour(i), fill: `${colour(i)}12`, width: 1.5, points: { show: false, size: 4, filter: isolated } }))],
    hooks: { setCursor: [onPointer] },
  }, [], parent);
}

/** @param {Props & {index: number}} props */
const Values = ({ series, unit, index }) => series.map(({ name, values }, i) => html`<span class="series">
  <span class="swatch" style=${{ color: colour(i) }}></span>
  ${visible(name)} <strong>${optional(values[index], UNITS[unit].format)}</strong>
</span>`);

/** @param {Props} props */
export function Chart(props) {
  const { title, times, series, selected } = props;
  const parent = useRef(/** @type {HTMLElement | null} */ (null));
  const plot = useRef(/** @type {uPlot | null} */ (null));
  const latest = useRef(props);
  latest.current = props;
  const [pointer, setPointer] = useState(/** @type {{index: number, x: number, flips: boolean} | null} */ (null));
  useLayoutEffect(() => {
    const element = /** @type {HTMLElement} */ (parent.current);
    const created = createPlot(element, latest, ({ cursor: { idx, left }, over }) => {
      const x = over.offsetLeft + left;
      setPointer(idx === null ? null : { index: idx, x, flips: x > element.clientWidth / 2 });
    });
    const resizing = new ResizeObserver(() => created.setSize({ width: element.clientWidth, height: HEIGHT }));
    resizing.observe(element);
    plot.current = created;
    return () => {
      resizing.disconnect();
      created.destroy();
    };
  }, [series.length]);
  useLayoutEffect(() => plot.current?.setData([times, ...series.map(({ values }) => values)]), [times, series]);
  return html`<figure class="chart">
    <figcaption>${title}</figcaption>
    <div class="plot" ref=${parent} aria-hidden="true"></div>
    <div class="legend"><${Values} ...${props} index=${selected} /></div>
    ${pointer && html`<div role="tooltip" class=${pointer.flips ? 'flipped' : ''} style=${{ left: pointer.x }}>
      <small>${optional(times[pointer.index], clock)}</small>
      <${Values} ...${props} index=${pointer.index} />
    </div>`}
  </figure>`;
}
