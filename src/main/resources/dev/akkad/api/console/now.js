/** @import { ScreenProps } from './model.js' */
import { html } from './preact.js';
import { Events } from './events.js';
import { Members, Usage } from './members.js';
import { Metrics } from './metrics.js';
import { Tile } from './parts.js';
import { count, millis, number, optional, size, sum, visible } from './text.js';

/** Traffic is that of all reachable members; keys and bytes are this member's. @param {ScreenProps} props */
function Summary({ live: { now, samples } }) {
  const own = now.members.find(({ name }) => name === now.self)?.report;
  if (!own) return null;
  const reachable = now.members.filter(({ heard }) => heard);
  /** @param {'calls' | 'errors' | 'reads' | 'p99Micros'} figure */
  const all = (figure) => reachable.map(({ report }) => report?.[figure] ?? 0);
  const latency = Math.max(...all('p99Micros'));
  const slowest = reachable[all('p99Micros').indexOf(latency)];
  const counted = reachable.filter(({ report }) => report?.calls !== undefined).length;
  const errors = sum(all('errors'));
  const live = own.live ?? own.size;
  return html`<div class="tiles">
    <${Tile} title="Reachable" value="${reachable.length} of ${now.members.length}">
      ${own.leader ? `leader ${visible(own.leader)}` : 'no leader'}, term ${number(own.term)}
    <//>
    <${Tile} title="Requests/s" value=${number(sum(all('calls')))}>
      ${count(sum(all('reads')), 'read')}, <span class=${errors ? 'failing' : ''}>${count(errors, 'error')}</span>
      ${counted < now.members.length && ` on ${count(counted, 'member')}`}
    <//>
    <${Tile} title="Latency, p99" value=${optional(latency || null, millis)}>
      ${latency ? `at ${visible(slowest.name)}, median ${optional(slowest.report?.medianMicros, millis)}` : 'no requests'}
    <//>
    <${Tile} title="Keys" value=${optional(own.keys, number)}>revision ${optional(samples.at(-1)?.revision, number)}<//>
    <${Tile} title="Storage" isWide
      value=${html`${size(own.size)} <small>${own.quota > 0 ? `of ${size(own.quota)}` : 'without a quota'}</small>`}>
      <${Usage} report=${own} />
      ${size(live)} live, ${size(own.size - live)} reclaimable
    <//>
  </div>`;
}

/** @param {ScreenProps} props */
export const Now = (props) => html`<${Summary} ...${props} />
  <${Members} ...${props} />
  ${props.live.samples.length > 0 && html`<${Metrics} ...${props} />`}
  <${Events} ...${props} />`;
