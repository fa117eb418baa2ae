// The members on a ring, with their election timers and the messages in flight between them.
/** @import { Film, Message, NamedState, Timer } from './film.js' */
/** @import { Witness } from './pair.js' */
import { html } from './preact.js';
import { latest, upTo } from './film.js';
import { toneOf } from './parts.js';
import { visible } from './text.js';

/** @typedef {{x: number, y: number}} Point */

const [CENTRE, RADIUS, MEMBER, TIMER, HALO] = [210, 150, 45, 50, 58];
const TIMED_ROLES = ['follower', 'pre-candidate', 'candidate'];
/** Of the messages sent last; a busy trace has more under way than anybody could follow. */
const DOTS_MAX = 200;
const NAME_LENGTH_MAX = 9;
/** A role with more letters than this gets smaller ones. */
const ROLE_LENGTH_MAX = 10;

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
  const way = (TIMER + flown * (length - 2 * TIMER)) / length;
  // Each direction keeps to its own side of the link.
  const [x, y] = [from.x + dx * way - (9 * dy) / length, from.y + dy * way + (9 * dx) / length];
  return html`<g class="dot ${tone} ${isResponse ? 'response' : ''}" transform="translate(${x} ${y})">
    <circle r="9" /><text y="4">${isResponse ? letter.toLowerCase() : letter}</text>
  </g>`;
}

/** A timer is drawn between one and two time-outs, so a full circle is two. @param {{timer?: Timer, time: number}} props */
function Arc({ timer, time }) {
  if (!timer) return null;
  const left = Math.max(0, timer.until - time) / (2 * timer.timeout);
  return html`<circle class="timer track" r=${TIMER} />
    <circle class="timer ${left < 0.25 ? 'low' : ''}" r=${TIMER} pathLength="1" stroke-dasharray="${left} 1" />`;
}

/** Makes a shape a button. @param {string} label @param {boolean} isPressed @param {() => void} onClick */
const pressable = (label, isPressed, onClick) => ({
  role: 'button',
  tabindex: 0,
  'aria-label': label,
  'aria-pressed': isPressed,
  onClick,
  onKeyDown: (/** @type {KeyboardEvent} */ { key }) => ['Enter', ' '].includes(key) && onClick(),
});

/** It is storage and no member, so it is a box. @param {{witness: Witness, members: (NamedState & Point)[]}} props */
function WitnessBox({ witness: { claimant }, members }) {
  const top = CENTRE - RADIUS;
  return html`<g class="witness ${claimant ? 'warning' : ''}">
    ${members.map(({ name, x, y }) =>
      html`<line class=${name === claimant ? 'claim' : ''} x1=${CENTRE} y1=${top} x2=${x} y2=${y} />`)}
    <g transform="translate(${CENTRE} ${top})">
      <rect x="-56" y="-28" width="112" height="56" rx="8" />
      <text class="name" y="-3">witness</text>
      <text y="14">${claimant ? `claimed by ${shortened(visible(claimant))}` : 'no claim'}</text>
    </g>
  </g>`;
}

/**
 * @param {{film: Film, members: NamedState[], time: number, witness?: Witness, chosen?: string,
 *   onChoose?: (name: string) => void}} props
 */
export function Ring({ film, members, time, witness, chosen, onChoose }) {
  const placed = members.map((member, i) => {
    // A witness takes the place at the top.
    const angle = 2 * Math.PI * (witness ? -(i + 1) / (members.length + 1) : i / members.length);
    return { ...member, x: CENTRE + RADIUS * Math.sin(angle), y: CENTRE - RADIUS * Math.cos(angle) };
  });
  const named = new Map(placed.map((member) => [member.name, member]));
  const cuts = film.cuts.filter(({ at, until }) => at <= time && time < until);
  /** @param {string[]} pair */
  const isCut = (...pair) => cuts.some(({ from, to }) => pair.includes(from) && pair.includes(to));
  const sent = upTo(film.messages, time);
  const flying = film.messages.slice(Math.max(0, sent - DOTS_MAX), sent)
    .filter(({ arrives, from, to }) => time < arrives && named.has(from) && named.has(to));
  const bottom = Math.max(CENTRE, ...placed.map(({ y }) => y)) + HALO + 4;
  return html`<svg class="ring" viewBox="0 0 ${2 * CENTRE} ${bottom}" role=${onChoose ? 'group' : 'img'}
      aria-label=${placed.map(({ name, role }) => `${visible(name)} ${role}`).join(', ') || 'No member yet'}>
    ${witness && html`<${WitnessBox} witness=${witness} members=${placed} />`}
    ${placed.flatMap((one, i) => placed.slice(i + 1).map((other) => html`<line
      class=${isCut(one.name, other.name) ? 'cut' : ''} x1=${one.x} y1=${one.y} x2=${other.x} y2=${other.y} />`))}
    ${placed.map(({ name, role, isKnown, term, x, y }) => html`<g transform="translate(${x} ${y})">
      ${name === chosen && html`<circle class="halo" r=${HALO} />`}
      ${TIMED_ROLES.includes(role) && html`<${Arc} timer=${latest(film.timers.get(name) ?? [], time)} time=${time} />`}
      <g class="member ${toneOf(role)}" data-role=${role}
          ...${onChoose && pressable(visible(name), name === chosen, () => onChoose(name))}>
        <circle r=${MEMBER} />
        <text class="name" y="-13">${shortened(visible(name))}</text>
        <text y="4" class=${role.length > ROLE_LENGTH_MAX ? 'long' : ''}>${role}</text>
        ${(isKnown ? [`term ${term}`] : ['state', 'unknown']).map((text, i) =>
          html`<text y=${19 + 12 * i} class="muted">${text}</text>`)}
      </g>
    </g>`)}
    ${flying.map((message) =>
      html`<${Dot} message=${message} from=${named.get(message.from)} to=${named.get(message.to)} time=${time} />`)}
  </svg>`;
}

export const Legend = ({ hasTimers = true }) => html`<ul class="legend" aria-label="Messages">
  ${hasTimers && html`<li><span class="arc"></span>election timer</li>`}
  ${KINDS.map(([letter, tone, name]) => html`<li><span class="letter ${tone}">${letter}</span>${name}</li>`)}
  <li><span class="letter">a</span>response</li>
  <li><span class="cut"></span>link down</li>
</ul>`;
