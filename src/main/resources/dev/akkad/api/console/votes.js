// The votes of one term, by candidate. Only a trace has them.
/** @import { Film, Vote } from './film.js' */
import { html } from './preact.js';
import { append, upTo } from './film.js';
import { count, visible } from './text.js';

/** @param {{film: Film, time: number, term: number}} props */
export function Votes({ film, time, term }) {
  if (term === 0 || film.votes.length === 0) return null;
  const past = film.votes.slice(0, upTo(film.votes, time));
  // A vote is in the trace a second time if it reaches its disk after its candidate.
  const votes = [...new Map(past.filter((vote) => vote.term === term)
    .map((vote) => [`${vote.who} ${vote.to}`, vote])).values()];
  /** @type {Map<string, Vote[]>} */
  const candidates = new Map();
  votes.forEach((vote) => append(candidates, vote.to, vote));
  /** @param {Vote} vote */
  const badge = (vote) => {
    const isRepeated = votes.find(({ who }) => who === vote.who) !== vote;
    const flaws = [isRepeated && 'votes again', !vote.durable && 'not on disk'].filter(Boolean).join(', ');
    return html`<span class="badge ${flaws ? 'failing' : 'good'}">${visible(vote.who)}${flaws && `: ${flaws}`}</span>`;
  };
  return html`<div class="votes">
    <h3>Votes in term ${term}</h3>
    <ul class="rows">
      ${votes.length === 0 && html`<li class="muted">None is on disk yet.</li>`}
      ${[...candidates].map(([name, given]) => html`<li>
        <strong>for ${visible(name)}</strong> ${given.map(badge)}
        <small>${count(given.filter(({ durable }) => durable).length, 'vote')} on disk</small>
      </li>`)}
    </ul>
  </div>`;
}
