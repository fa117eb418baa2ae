// The members on a ring, with the messages in flight between them.
/** @import { Film, Message, NamedState } from './film.js' */
import { html } from './preact.js';
import { upTo } from './film.js';
import { toneOf } from './parts.js';
import { visible } from './text.js';

/** @typedef {{x: number, y: number}} Point */

const [CENTRE, RADIUS, MEMBER] = [200, 150, 42];
/** Of the messages sent last; a busy trace has more under way than anybody could follow. */
const DOTS_MAX = 200;
const NAME_LENGTH_MAX = 9;

/** Letter, colour, name, request and response. A response has the small letter. */
const KINDS = [
  ['H', 'muted', 'heartbeat', 'Heartbeat', 'HeartbeatResponse'],
  ['A', 'good', 'append entries', 'AppendRequest', 'AppendResponse'],
  ['P', 'warning', 'pre-vote', 'PreVoteRequest', 'PreVoteResponse'],
  ['V', 'warning', 'vote', 'VoteRequest', 'VoteResponse'],
  ['R', '', 'read index', 'ReadIndexRequest', 'ReadIndexResponse'],
  ['W', '', 'forwarded write', 'ForwardedProposal'],
  ['S', '', 'snapshot', 'InstallSnapshot'],
  ['T', '', 'leader transfer', 'TimeoutNow'],
  ['✕', 'failing', 'rejection', 'Refusal'],
];

/** Names tend to differ at the end. @param {string} name */
const shortened = (name) => (name.length > NAME_LENGTH_MAX ? `…${name.slice(1 - NAME_LENGTH_MAX)}` : name);

/** @param {{message: Message, from: Point, to: Point, time: number}} props */
function Dot({ message, from, to, time }) {
  const [letter, tone, , request] = KINDS.find((kind) => kind.includes(message.kind)) ?? ['?', ''];
  const isResponse = message.kind !== request;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const flown = ((time - message.at) / (message.arrives - message.at)) * (message.isLost ? 0.5 : 1);
  const way = (MEMBER + flown * (length - 2 * MEMBER)) / length;
  // Each direction keeps to its own side of the link.
  const [x, y] = [from.x + dx * way - (9 * dy) / length, from.y + dy * way + (9 * dx) / length];
  return html`<g class="dot ${tone} ${isResponse ? 'response' : ''}" transform="translate(${x} ${y})">
    <circle r="9" /><text y="4">${isResponse ? letter.toLowerCase() : letter}</text>
  </g>`;
}

/** @param {{film: Film, members: NamedState[], time: number}} props */
export function Ring({ film, members, time }) {
  const placed = members.map((member, i) => {
    const angle = (2 * Math.PI * i) / members.length;
    return { ...member, x: CENTRE + RADIUS * Math.sin(angle), y: CENTRE - RADIUS * Math.cos(angle) };
  });
  const named = new Map(placed.map((member) => [member.name, member]));
  const cuts = film.cuts.filter(({ at, until }) => at <= time && time < until);
  /** @param {string[]} pair */
  const isCut = (...pair) => cuts.some(({ from, to }) => pair.includes(from) && pair.includes(to));
  const sent = upTo(film.messages, time);
  const flying = film.messages.slice(Math.max(0, sent - DOTS_MAX), sent)
    .filter(({ arrives, from, to }) => time < arrives && named.has(from) && named.has(to));
  const bottom = Math.max(CENTRE, ...placed.map(({ y }) => y)) + MEMBER + 10;
  return html`<svg class="ring" viewBox="0 0 400 ${bottom}" role="img"
      aria-label=${placed.map(({ name, role }) => `${visible(name)} ${role}`).join(', ') || 'No member yet'}>
    ${placed.flatMap((one, i) => placed.slice(i + 1).map((other) => html`<line
      class=${isCut(one.name, other.name) ? 'cut' : ''} x1=${one.x} y1=${one.y} x2=${other.x} y2=${other.y} />`))}
    ${placed.map(({ name, role, term, x, y }) => html`<g class="member ${toneOf(role)}" data-role=${role}
        transform="translate(${x} ${y})">
      <circle r=${MEMBER} />
      <text class="name" y="-10">${shortened(visible(name))}</text>
      <text y="7">${role}</text>
      <text y="22" class="muted">term ${term}</text>
    </g>`)}
    ${flying.map((message) =>
      html`<${Dot} message=${message} from=${named.get(message.from)} to=${named.get(message.to)} time=${time} />`)}
  </svg>`;
}

export const Legend = () => html`<ul class="legend" aria-label="Messages">
  ${KINDS.map(([letter, tone, name]) => html`<li><span class="letter ${tone}">${letter}</span>${name}</li>`)}
  <li><span class="letter">a</span>response</li>
  <li><span class="cut"></span>link down</li>
</ul>`;
