// The last 15 minutes: charts, and lanes for health and leadership.
/** @import { Sample, ScreenProps } from './model.js' */
import { html, useRef, useState } from './preact.js';
import { Chart } from './chart.js';
import { Lane, Slider, tint } from './lanes.js';
import { Segments } from './parts.js';
import { drift, link } from './route.js';
import { clock, number, visible } from './text.js';

const MINUTE = 60_000;
const RANGES = [1, 5, 15].map((minutes) => [minutes * MINUTE, `${minutes} min`]);
const HEALTH = { good: 'healthy', warning: 'warning', failing: 'failing', starting: 'starting' };

/** Each sample with the time since the one before, and the rate of writes in it. @param {Sample[]} samples */
function intervals(samples) {
  return samples.map((sample, i) => {
    const before = samples[i - 1] ?? { ...sample, at: sample.at - 1000 };
    const writes = Math.round((1000 * (sample.revision - before.revision)) / Math.max(1, sample.at - before.at));
    return { ...sample, from: before.at, to: sample.at, writes: Math.max(0, writes) };
  });
}

/** @param {ReturnType<typeof intervals>} samples @param {string[]} names */
function charts(samples, names) {
  /** @param {number} figure its place in a Load */
  const byMember = (figure) =>
    names.map((name) => ({ name, values: samples.map(({ loads }) => loads.get(name)?.[figure] ?? null) }));
  /** @param {string} name @param {'writes' | 'size' | 'live'} field */
  const own = (name, field) => ({ name, values: samples.map((sample) => sample[field]) });
  return [
    { title: 'Requests per second', unit: 'count', series: byMember(0) },
    { title: 'Request latency, median', unit: 'micros', series: byMember(4) },
    { title: 'Request latency, p99', unit: 'micros', series: byMember(5) },
    { title: 'Errors per second', unit: 'count', series: byMember(1) },
    { title: 'Writes per second', unit: 'count', series: [own('revisions', 'writes')] },
    { title: 'Disk sync, p99', unit: 'micros', series: byMember(3) },
    { title: 'Storage', unit: 'bytes', series: [own('live', 'live'), own('total', 'size')] },
  ];
}

/** @param {ScreenProps} props */
export function Metrics({ live, route }) {
  const pausedAt = Number(route.query.at) || 0;
  const [range, setRange] = useState(15 * MINUTE);
  const shown = useRef(live);
  if (!pausedAt || pausedAt > shown.current.now.at) shown.current = live;
  const { now, events } = shown.current;
  const all = intervals(shown.current.samples);
  const end = all[all.length - 1].at;
  const at = Math.max(all[0].at, Math.min(end, pausedAt || end));
  const begin = Math.min(at, end - MINUTE, Math.max(all[0].from, end - range));
  const samples = all.filter((sample) => sample.at >= begin);
  const selected = samples.findIndex((sample) => sample.at >= at);
  const { leader, term, writes, revision } = samples[selected];
  const axis = { begin, end, times: samples.map((sample) => sample.at), selected };
  const lane = { begin, end, at: pausedAt ? at : undefined, format: clock };
  /** @param {number} [time] none resumes */
  const pause = (time) => drift(link(route.screen, '', { at: time && Math.round(time) }));
  return html`<section aria-labelledby="metrics">
    <div class="heading">
      <h2 id="metrics">Metrics</h2>
      <${Segments} label="Time range" choices=${RANGES} chosen=${range} onChoose=${setRange} />
      <button data-key=" " onClick=${() => pause(pausedAt ? 0 : end)}>${pausedAt ? 'Resume' : 'Pause'}</button>
    </div>
    <div class="charts">
      ${charts(samples, now.members.map(({ name }) => name)).map((chart) => html`<${Chart} ...${chart} ...${axis} />`)}
    </div>
    <div class="lanes">
      <${Lane} ...${lane} name="Health"
        marks=${samples.map(({ from, to, health }) => ({ from, to, tone: health, label: HEALTH[health] }))} />
      <${Lane} ...${lane} name="Leader" marks=${samples.filter((each) => each.leader).map((each) =>
        ({ from: each.from, to: each.to, tone: tint(each.term), label: `${each.leader}, term ${each.term}` }))} />
      <${Slider} ...${lane} at=${at} onMove=${pause} />
    </div>
    <div class="controls">
      <button data-key="[" onClick=${() => pause(events.findLast((event) => event.at < at)?.at ?? at)}>
        Previous event
      </button>
      <button data-key="]" onClick=${() => pause(events.find((event) => event.at > at)?.at)}>Next event</button>
      <small>
        ${clock(at)}: ${leader ? `leader ${visible(leader)}` : 'no leader'}, term ${term},
        ${' '}${number(writes)} writes/s, revision ${number(revision)}
      </small>
    </div>
  </section>`;
}
