import { html } from './preact.js';

const CIRCLE = 'M8 1.5a6.5 6.5 0 1 0 0 13a6.5 6.5 0 1 0 0-13';

/** Strokes on a grid of 16 by 16. */
const PATHS = {
  akkad: 'M1.5 13.5h13M4 9h8M6.5 4.5h3',
  Now: 'M1 8.5h3l2-6l4 11l2-5h3',
  Keys: 'M5 8a3 3 0 1 0 0 6a3 3 0 1 0 0-6M7.2 8.8L13.5 2.5M11.5 4.5l2.5 2.5',
  Usage: `${CIRCLE}M8 1.5V8h6.5`,
  Clients: 'M3 3h10v7.5H3zM1 13h14',
  Watches: 'M1 8q7-9 14 0q-7 9-14 0M8 6.5a1.5 1.5 0 1 0 0 3a1.5 1.5 0 1 0 0-3',
  Leases: `${CIRCLE}M8 4.5V8l2.5 1.5`,
  Raft: 'M6 1.5h4v4H6zM1.5 10.5h4v4h-4zM10.5 10.5h4v4h-4zM7 5.5l-3 5M9 5.5l3 5M5.5 12.5h5',
  Actors: 'M6 1.5h4v4H6zM1.5 10.5h4v4h-4zM10.5 10.5h4v4h-4zM8 5.5V8M3.5 10.5V8h9v2.5',
  Lab: 'M5 2h6M6.5 2v4.5L2.5 14h11l-4-7.5V2M4.5 10.5h7',
  Theme: 'M6.5 2A6.2 6.2 0 1 0 14 9.5A5.6 5.6 0 0 1 6.5 2',
  Keyboard: 'M1 3.5h14v9H1zM4 6.5h.1M8 6.5h.1M12 6.5h.1M5 9.5h6',
  good: `${CIRCLE}M5.2 8.2l2 2l3.6-4`,
  warning: 'M8 2l6.8 12H1.2zM8 6.5v3M8 11.7v.1',
  failing: `${CIRCLE}M5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6`,
  expand: 'M6 4l4 4l-4 4',
};

/** @param {{name: keyof typeof PATHS}} props */
export const Icon = ({ name }) =>
  html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
