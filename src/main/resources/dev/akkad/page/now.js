import { html } from './preact.js';
import { Lane, Role, Slider, Table, joined, roleOf, tint } from './parts.js';
import { drift, link } from './route.js';
import { clock, millis, number, size, span, visible } from './text.js';

const COLUMNS = [
  'member', 'role', 'version', 'priority', 'term', 'behind', 'reads/s', 'watchers', 'round trip', 'disk p99',
  'store / quota', 'mailbox', 'heard', 'reported',
];
const SLOW_MICROS = 100_000;
const EVENTS_SHOWN = 12;

function role(member) {
  if (member.older) return 'older release';
  const replica = member.replica ? ', replica' : '';
  if (member.heard && member.role) return html`<${Role} role=${member.role} />${replica}`;
  if (member.heard) return 'asking…';
  const last = member.role ? ` (last: ${roleOf(member.role)[1]}${replica})` : '';
  return html`<span class="failing"><span aria-hidden="true">✕ </span>silent</span>${last}`;
}

function row(member, now) {
  const isSelf = member.name === now.self;
  const known = (text) => (member.role ? text() : '–');
  const ifSent = (text) => (member.version ? text() : '–'); // an older release reports less
  const ago = member.heardAt ? `${span(now.at - member.heardAt)} ago` : 'never';
  return {
    stale: !member.fresh,
    cells: [
      visible(member.name),
      role(member),
      ifSent(() => visible(member.version)),
      ifSent(() => member.priority),
      known(() => member.term),
      member.fresh ? number(member.behind) : ifSent(() => number(member.lag)),
      ifSent(() => number(member.reads)),
      ifSent(() => number(member.watchers)),
      member.roundTripMicros ? millis(member.roundTripMicros) : '–',
      known(() => (member.syncMicros ? millis(member.syncMicros) + (member.syncMicros > SLOW_MICROS ? ' ▲' : '') : 'idle')),
      member.role === 'starting' ? '–'
        : known(() => `${size(member.size)} / ${member.quota > 0 ? size(member.quota) : 'none'}`),
      known(() => number(member.mailbox)),
      isSelf ? 'this one' : member.heard ? 'now' : ago,
      known(() => (member.fresh ? 'now' : `${span(member.age)} ago`)),
    ],
  };
}

function Members({ live: { now, broken } }) {
  const rows = now.members.map((member) => row(member, now)).map((each) => ({ ...each, stale: each.stale || broken }));
  return html`<section class="wide" tabindex="0" aria-label="Members">
    <${Table} columns=${COLUMNS} rows=${rows} />
  </section>`;
}

/** Each sample with the second before it, and the writes a second in that time. */
const seconds = (samples) =>
  samples.map((sample, i) => {
    const before = samples[i - 1] ?? { ...sample, at: sample.at - 1000 };
    const writes = Math.round((1000 * (sample.revision - before.revision)) / Math.max(1, sample.at - before.at));
    return { ...sample, from: before.at, to: sample.at, writes: Math.max(0, writes) };
  });

function bars(all, field, least) {
  const top = Math.max(least, ...all.map((each) => each[field]));
  const marks = all.filter((each) => each[field] > 0).map((each) => ({
    ...each, tone: 'bars', height: Math.max(0.06, each[field] / top),
  }));
  return { top, marks };
}

function Timeline({ live, held, screen }) {
  const all = seconds(live.samples);
  const [begin, end] = [Math.min(all[0].from, live.now.at - 60_000), live.now.at];
  const at = held ? Math.max(begin, Math.min(end, held)) : end;
  const moment = all.find((each) => each.to >= at) ?? all.at(-1);
  const names = live.now.members.map(({ name }) => name);
  const [disk, writes] = [bars(all, 'sync', 10_000), bars(all, 'writes', 10)];
  const hold = (time) => drift(link(screen, '', { at: time && Math.round(time) }));
  const lane = { begin, end, at: held ? at : undefined };
  const events = live.events.filter((event) => event.at <= at || !held);
  const leaders = all.map((each) => ({ ...each, tone: each.leader && tint(Math.max(0, names.indexOf(each.leader))) }));
  return html`<section aria-labelledby="past">
    <h2 id="past">The last minutes, as ${visible(live.now.self)} saw them</h2>
    <div class="lanes">
      <${Lane} ...${lane} name="verdict" marks=${joined(all.map((each) => ({ ...each, tone: each.severity,
        height: each.severity === 'good' ? 0.25 : each.severity === 'warning' ? 0.6 : 1 })))} />
      <${Lane} ...${lane} marks=${joined(leaders)} name=${html`leader ${names.map((name, i) =>
        html` <span class="swatch ${tint(i)}"></span>${visible(name)}`)}`} />
      <${Lane} ...${lane} name="disk, to ${millis(disk.top)}" marks=${disk.marks} />
      <${Lane} ...${lane} name="writes/s, to ${number(writes.top)}" marks=${writes.marks} />
      <${Slider} begin=${begin} end=${end} at=${at} onMove=${hold} say=${clock} />
    </div>
    <div class="controls">
      <button data-key="[" onClick=${() => hold(live.events.findLast((event) => event.at < at)?.at ?? at)}>Earlier event</button>
      <button data-key="]" onClick=${() => hold(live.events.find((event) => event.at > at)?.at)}>Later event</button>
      <button data-key=" " aria-pressed=${Boolean(held)} onClick=${() => hold(held ? 0 : end)}>Hold</button>
      <span class="muted">
        ${clock(at)}: ${moment.leader ? `${visible(moment.leader)} leads` : 'no leader'} in term ${moment.term},
        ${' '}${number(moment.writes)} writes/s, revision ${number(moment.revision)}
      </span>
    </div>
    <ul class="rows events" aria-label="Events">
      ${events.slice(-EVENTS_SHOWN).reverse().map((event) => html`<li key=${event.at + event.text}>
        <a data-row href=${link(screen, '', { at: event.at })}>
          <span class="muted">${clock(event.at)}</span><span>${visible(event.text)}</span>
        </a>
      </li>`)}
    </ul>
  </section>`;
}

export const Now = ({ live, route }) => html`<${Members} live=${live} />
  ${live.samples.length > 0 && html`<${Timeline} live=${live} held=${Number(route.query.at) || 0} screen=${route.screen} />`}`;
