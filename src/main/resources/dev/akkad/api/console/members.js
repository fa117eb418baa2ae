// The table of members.
/** @import { Line, Member, Report, ScreenProps, Urls } from './model.js' */
import { html, useState } from './preact.js';
import { Icon } from './icons.js';
import { Meter, Role } from './parts.js';
import { count, millis, number, optional, size, span, visible } from './text.js';

/** A member chooses this text, so only a web address becomes a link. @param {Member} member */
export const pageOf = ({ report }) => (report && /^https?:\/\//.test(report.page) ? report.page : '');

/** @param {{member: Member, now: Line}} props */
function State({ member: { name, heard, heardAt, tooOld, report }, now }) {
  const role = report?.role;
  if (!heard) {
    return html`<span class="badge failing">${tooOld ? 'release too old' : 'unreachable'}</span>
      <small>${heardAt ? `seen ${span(now.at - heardAt)} ago` : 'never seen'}</small>
      ${role && html`<small>was ${role}</small>`}`;
  }
  const findings = now.findings.filter(({ severity, members }) => severity !== 'good' && members.includes(name));
  return html`<${Role} role=${role} />
    ${findings.map(({ severity, title }) => html`<small class=${severity}>${title}</small>`)}`;
}

/** @param {{report: Report}} props */
export function Usage({ report: { size: total, live = total, quota } }) {
  return html`<${Meter} total=${Math.max(quota, total)} parts=${[live, total - live]} />`;
}

/** @param {{member: Member, urls: Urls[string]}} props */
function Details({ member: { report, roundTripMicros }, urls }) {
  const figures = {
    'Client URLs': visible(urls?.client.join(' ') || '–'),
    'Peer URLs': visible(urls?.peer.join(' ') || '–'),
    'Round trip': optional(roundTripMicros || null, millis),
    ...(report && {
      Version: visible(report.version ?? '–'),
      Uptime: optional(report.uptime, span),
      Term: number(report.term),
      'Commit index': number(report.commit),
      'Disk sync p99': optional(report.syncMicros || null, millis),
      'Reads/s': optional(report.reads, number),
      Watchers: optional(report.watchers, number),
      'Live data': optional(report.live, size),
      Quota: report.quota > 0 ? size(report.quota) : 'none',
      'Leader priority': optional(report.priority, String),
      'Longest queue': count(report.mailbox, 'message'),
      Reported: `${span(report.age)} ago`,
    }),
  };
  return html`<tr class="details"><td colspan="9"><dl>
    ${Object.entries(figures).map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl></td></tr>`;
}

/** @param {{member: Member, live: ScreenProps['live']}} props */
function Row({ member, live: { now, broken, urls } }) {
  const [isOpen, setOpen] = useState(false);
  const { report } = member;
  const current = member.heard ? report : undefined;
  const name = visible(member.name);
  const isSelf = member.name === now.self;
  const finding = now.findings.find(({ members }) => members.includes(member.name));
  const address = (urls[member.id]?.client[0] ?? urls[member.id]?.peer[0] ?? '').replace(/^https?:\/\//, '');
  return html`<tr class=${member.fresh && !broken ? '' : 'stale'} data-severity=${finding?.severity}>
      <th scope="row">
        ${!isSelf && pageOf(member) ? html`<a href=${pageOf(member)} title="Open its page">${name}</a>` : name}
        ${isSelf && html`<span class="self"> this member</span>`}
        <small><code>${member.id}</code></small>
      </th>
      <td class="state"><${State} member=${member} now=${now} /></td>
      <td class="minor address">${visible(address)}</td>
      <td class="minor">
        <span class="version" title=${report?.version}>${visible(report?.version ?? '–')}</span>
        ${current?.uptime !== undefined && html`<small>up ${span(current.uptime)}</small>`}
      </td>
      <td class="numeric" data-label="Requests/s">
        ${optional(current?.calls, number)}
        ${Boolean(current?.errors) && html`<small class="failing">${optional(current?.errors, number)} failed</small>`}
      </td>
      <td class="numeric" data-label="Latency">
        ${optional(current?.medianMicros || null, millis)}
        ${current?.p99Micros ? html`<small class="minor">p99 ${millis(current.p99Micros)}</small>` : null}
        ${current?.syncMicros ? html`<small class="minor">disk p99 ${millis(current.syncMicros)}</small>` : null}
      </td>
      <td class="numeric" data-label="Lag">${current ? number(member.behind) : '–'}</td>
      <td class="numeric" data-label="Storage">
        ${report?.size ? html`${size(report.size)}<${Usage} report=${report} />` : '–'}
      </td>
      <td class="toggle"><button class="expand" aria-label="Details of ${name}" aria-expanded=${isOpen}
        onClick=${() => setOpen(!isOpen)}><${Icon} name="expand" /></button></td>
    </tr>
    ${isOpen && html`<${Details} member=${member} urls=${urls[member.id]} />`}`;
}

/** @param {Pick<ScreenProps, 'live'>} props */
export const Members = ({ live }) => html`<section class="members wide" aria-labelledby="members">
  <h2 id="members">Members</h2>
  <table>
    <thead><tr>
      <th scope="col">Name and ID</th>
      <th scope="col">Status</th>
      <th scope="col" class="minor">Address</th>
      <th scope="col" class="minor">Version</th>
      <th scope="col" class="numeric">Requests/s</th>
      <th scope="col" class="numeric">Median latency</th>
      <th scope="col" class="numeric" title="Committed entries that it has not applied">Lag</th>
      <th scope="col" class="numeric">Storage</th>
      <th scope="col" aria-label="Details"></th>
    </tr></thead>
    <tbody>${live.now.members.map((member) =>
      html`<${Row} key=${member.id} member=${member} live=${live} />`)}</tbody>
  </table>
</section>`;
