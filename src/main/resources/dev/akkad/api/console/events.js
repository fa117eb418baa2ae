/** @import { ScreenProps } from './model.js' */
import { html, useState } from './preact.js';
import { Segments } from './parts.js';
import { link } from './route.js';
import { dateTime, visible, zone } from './text.js';

/** @type {Record<string, {title: string, tone?: string}>} */
const KINDS = {
  health: { title: 'Health' },
  leader: { title: 'Leader', tone: 'accent' },
  member: { title: 'Members', tone: 'accent' },
  alarm: { title: 'Alarms', tone: 'failing' },
  compaction: { title: 'Compactions' },
  autopilot: { title: 'Autopilot' },
  actor: { title: 'Actors', tone: 'warning' },
  fault: { title: 'Faults', tone: 'warning' },
  stall: { title: 'Stalls', tone: 'warning' },
};

/** Stalls are listed only on request: a slow disk causes several a second. @param {ScreenProps} props */
export function Events({ live: { events, now }, route }) {
  const [filter, setFilter] = useState('');
  const kinds = Object.keys(KINDS).filter((kind) => events.some((event) => event.kind === kind));
  const shown = events.filter(({ kind }) => (filter ? kind === filter : kind !== 'stall')).reverse();
  return html`<section aria-labelledby="events">
    <div class="heading">
      <h2 id="events">Events <small>seen by ${visible(now.self)}, times in ${zone()}</small></h2>
      <${Segments} label="Kind of event" chosen=${filter} onChoose=${setFilter}
        choices=${[['', 'Cluster'], ...kinds.map((kind) => [kind, KINDS[kind].title])]} />
    </div>
    <ul class="rows long events">
      ${shown.map(({ at, kind, text }) => html`<li key=${at + text}>
        <a data-row href=${link(route.screen, '', { at })} aria-current=${String(at) === route.query.at || undefined}>
          <time class="muted">${dateTime(at)}</time>
          <span><span class="badge ${KINDS[kind]?.tone ?? ''}">${kind}</span></span>
          <span>${visible(text)}</span>
        </a>
      </li>`)}
    </ul>
  </section>`;
}
