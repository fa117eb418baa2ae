// One moment of a film: the members on a ring with the messages between them, and their logs.
import { html } from './preact.js';
import { latest, upTo } from './film.js';
import { Role, roleOf, tint } from './parts.js';
import { number, visible } from './text.js';

const [CENTRE, RADIUS, MEMBER] = [200, 150, 40];
/** Of the messages sent last; a busy trace has more under way than anybody could follow. */
const DOTS_MAX = 200;

/** A letter, a colour and a meaning for each kind of question; an answer has the small letter. */
const KINDS = [
  ['H', 'muted', 'heartbeat', 'Heartbeat', 'HeartbeatResponse'],
  ['A', 'good', 'append entries', 'AppendRequest', 'AppendResponse'],
  ['P', 'warning', 'would you vote for me?', 'PreVoteRequest', 'PreVoteResponse'],
  ['V', 'warning', 'vote for me', 'VoteRequest', 'VoteResponse'],
  ['R', '', 'how far must a read wait?', 'ReadIndexRequest', 'ReadIndexResponse'],
  ['W', '', 'a write for the leader', 'ForwardedProposal'],
  ['S', '', 'snapshot', 'InstallSnapshot'],
  ['T', '', 'take over', 'TimeoutNow'],
  ['✕', 'failing', 'refusal', 'Refusal'],
];

const membersAt = (film, time) =>
  [...film.states].map(([name, states]) => ({ ...latest(states, time), name })).filter(({ role }) => role);

function Dot({ message, from, to, time }) {
  const [letter, tone, , question] = KINDS.find((kind) => kind.includes(message.kind)) ?? ['?', ''];
  const isAnswer = message.kind !== question;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const flown = ((time - message.at) / (message.arrives - message.at)) * (message.isLost ? 0.5 : 1);
  const way = (MEMBER + flown * (length - 2 * MEMBER)) / length;
  // Each direction keeps to its own side of the link.
  const [x, y] = [from.x + dx * way - (9 * dy) / length, from.y + dy * way + (9 * dx) / length];
  return html`<g class="dot ${tone} ${isAnswer ? 'answer' : ''}" transform="translate(${x} ${y})">
    <circle r="9" /><text y="4">${isAnswer ? letter.toLowerCase() : letter}</text>
  </g>`;
}

export function Ring({ film, time }) {
  const members = membersAt(film, time).map((member, i, all) => {
    const angle = (2 * Math.PI * i) / all.length;
    return { ...member, x: CENTRE + RADIUS * Math.sin(angle), y: CENTRE - RADIUS * Math.cos(angle) };
  });
  const named = (name) => members.find((member) => member.name === name);
  const cuts = film.cuts.filter(({ at, until }) => at <= time && time < until);
  const isCut = (...pair) => cuts.some(({ from, to }) => pair.includes(named(from)) && pair.includes(named(to)));
  const sent = upTo(film.messages, time);
  const flying = film.messages.slice(Math.max(0, sent - DOTS_MAX), sent)
    .filter(({ arrives, from, to }) => time < arrives && named(from) && named(to));
  const bottom = Math.max(CENTRE, ...members.map(({ y }) => y)) + MEMBER + 10;
  return html`<svg class="ring" viewBox="0 0 400 ${bottom}" role="img"
      aria-label=${members.map(({ name, role }) => `${visible(name)} ${roleOf(role)[1]}`).join(', ') || 'No member yet'}>
    ${members.flatMap((one, i) => members.slice(i + 1).map((other) =>
      html`<line class=${isCut(one, other) ? 'cut' : ''} x1=${one.x} y1=${one.y} x2=${other.x} y2=${other.y} />`))}
    ${members.map(({ name, role, term, x, y }) => html`<g class="member ${role}" transform="translate(${x} ${y})">
      <circle r=${MEMBER} />
      <text class="name" y="-11">${visible(name).slice(0, 9)}</text>
      <text y="6" class=${roleOf(role)[2]}>${roleOf(role)[0]} ${roleOf(role)[1]}</text>
      <text y="21">term ${term}</text>
    </g>`)}
    ${flying.map((message) =>
      html`<${Dot} message=${message} from=${named(message.from)} to=${named(message.to)} time=${time} />`)}
  </svg>`;
}

export const Logs = ({ film, time }) => membersAt(film, time).map(({ name, role, last, commit, terms }) => html`
  <div>
    <strong>${visible(name)}</strong> <${Role} role=${role} />
    <span class="muted"> log to ${number(last)}, committed to ${number(commit)}</span>
  </div>
  <div class="log" aria-hidden="true">${terms.map((term, i) => {
    const index = last - terms.length + 1 + i;
    return html`<span class="cell ${tint(term)} ${index > commit ? 'open' : ''}" title="entry ${index}">
      <span>${term}</span></span>`;
  })}</div>`);

export const Legend = () => html`<p class="muted">
  A cell is an entry of the log, with the term in which it was written; it is dashed until a majority has it.
  ${' '}${KINDS.map(([letter, , meaning]) => html`<strong>${letter}</strong> ${meaning}, `)}small letters are answers.
  A dashed link is cut.
</p>`;
