// The ways to show a value as text.
import { MAGIC, decodeObject, encryptionOf } from './kubernetes.js';
import { decodeMessage, outline } from './protobuf.js';
import { hexOf, shown, utf8, visible } from './text.js';

/** @typedef {{binary: string, isCut: boolean}} Content a value, or only its beginning */

const INDENT_MAX = 40;
const JSON_TOKEN = /"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g;

/** Indents JSON without parsing its numbers, which would round the large ones. @param {Content} content */
function json({ binary }) {
  const text = utf8(binary) ?? '';
  JSON.parse(text);
  let depth = 0;
  const newLine = (deeper = 0) => {
    depth += deeper;
    return `\n${'  '.repeat(Math.min(depth, INDENT_MAX))}`;
  };
  const indented = text.replace(JSON_TOKEN, (token) => {
    if (token === '{' || token === '[') return token + newLine(1);
    if (token === '}' || token === ']') return newLine(-1) + token;
    if (token === ',') return token + newLine();
    return token === ':' ? ': ' : token.trim();
  });
  return visible(indented, '\n');
}

/** @param {Content} content */
function protobuf({ binary, isCut }) {
  const message = binary.startsWith(MAGIC) ? binary.slice(MAGIC.length) : binary;
  return outline(decodeMessage(message, {}, isCut)).join('\n');
}

/** The most specific first. @type {Record<string, (content: Content) => string>} */
const FORMATS = {
  Kubernetes: ({ binary, isCut }) => outline(decodeObject(binary, isCut)).join('\n'),
  JSON: json,
  Text: ({ binary }) => shown(binary, '\n\t'),
  Protobuf: protobuf,
  Hex: ({ binary }) => (binary.match(/.{1,16}/gs) ?? []).map(hexOf).join('\n'),
};

/**
 * @param {Content} content
 * @param {string} format
 * @returns {string | null} null if the value is not in this format
 */
export function formatted(content, format) {
  try {
    return FORMATS[format](content);
  } catch {
    return null;
  }
}

/** The formats that fit a value, the likeliest first. @param {Content} content */
export function formatsOf(content) {
  if (encryptionOf(content.binary)) return ['Hex', 'Text'];
  const fitting = Object.keys(FORMATS).filter((format) => formatted(content, format) !== null);
  return utf8(content.binary) === null ? [...fitting.filter((format) => format !== 'Text'), 'Text'] : fitting;
}
