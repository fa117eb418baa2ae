// A unified diff of two texts.
import { html, useMemo } from './preact.js';
import { structuredPatch } from './lib/diff.js';
import { count, number } from './text.js';

/** @typedef {import('./lib/diff.js').Hunk} Hunk */

const CONTEXT = 3;
// Myers' algorithm compares up to lines × edits pairs, of which edits² / 2 differ, so both bound its time.
const EDITS_MAX = 1000;
const COMPARISONS_MAX = 10_000_000;
const BLOCK_LINES_SHOWN = 500;

/** @type {(before: string[], after: string[]) => Hunk[] | undefined} undefined if it would take too long */
function minimalHunks(before, after) {
  if (Math.abs(before.length - after.length) > EDITS_MAX) return undefined;
  let [comparisons, differences] = [0, 0];
  const tooLong = new Error('too many changes');
  /** @type {(left: string, right: string) => boolean} jsdiff has no limit of its own */
  const comparator = (left, right) => {
    if (++comparisons > COMPARISONS_MAX || (left !== right && ++differences > EDITS_MAX ** 2 / 2)) throw tooLong;
    return left === right;
  };
  const [oldText, newText] = [before, after].map((lines) => `${lines.join('\n')}\n`);
  try {
    return structuredPatch('', '', oldText, newText, '', '', { context: CONTEXT, comparator }).hunks;
  } catch (error) {
    if (error !== tooLong) throw error;
    return undefined;
  }
}

/**
 * Everything from the first difference to the last.
 * @param {string[]} before
 * @param {string[]} after
 */
function changedBlock(before, after) {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  let end = 0;
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { start, removed: before.slice(start, before.length - end), added: after.slice(start, after.length - end) };
}

/** @param {{hunk: Hunk}} props */
function Lines({ hunk: { oldStart, newStart, lines } }) {
  let [oldLine, newLine] = [oldStart, newStart];
  return html`<div class="hunk">${lines.map((line) => {
    const sign = line[0];
    const Tag = { '+': 'ins', '-': 'del' }[sign] ?? 'div';
    return html`<${Tag}>
      <span>${sign !== '+' && oldLine++}</span>
      <span>${sign !== '-' && newLine++}</span>
      <code>${sign} ${line.slice(1)}</code>
    <//>`;
  })}</div>`;
}

/** @param {{hunks: Hunk[]}} props */
const Hunks = ({ hunks }) =>
  html`<div class="diff" tabindex="0">${hunks.map((hunk) => html`<${Lines} hunk=${hunk} />`)}</div>`;

/** @param {ReturnType<typeof changedBlock>} props */
function Block({ start, removed, added }) {
  /** @type {(sign: string, lines: string[]) => Hunk} */
  const hunk = (sign, lines) => ({
    oldStart: start + 1,
    newStart: start + 1,
    lines: lines.slice(0, BLOCK_LINES_SHOWN).map((line) => sign + line),
  });
  return html`<p class="warning">
      Too many changes to match line by line: a block of ${count(removed.length, 'line')} became one
      ${' '}of ${number(added.length)}. At most ${BLOCK_LINES_SHOWN} of each are shown.
    </p>
    <${Hunks} hunks=${[hunk('-', removed), hunk('+', added)]} />`;
}

/** @param {{before: string, after: string}} props */
export function Diff({ before, after }) {
  return useMemo(() => {
    const [oldLines, newLines] = [before.split('\n'), after.split('\n')];
    const hunks = minimalHunks(oldLines, newLines);
    if (!hunks) return html`<${Block} ...${changedBlock(oldLines, newLines)} />`;
    const [added, removed] = ['+', '-'].map((sign) =>
      number(hunks.flatMap(({ lines }) => lines).filter((line) => line[0] === sign).length));
    return html`<p class="muted"><span class="good">+${added}</span> <span class="failing">−${removed}</span> lines</p>
      <${Hunks} hunks=${hunks} />`;
  }, [before, after]);
}
