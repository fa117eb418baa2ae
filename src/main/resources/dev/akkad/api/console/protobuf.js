// Reads protobuf with a partial schema: fields that it does not name keep their numbers.
import { hexOf, shown, utf8 } from './text.js';

/**
 * @typedef {Record<string, any>} Message strings, bigints, booleans, messages and arrays, by field name
 * @typedef {(raw: any, isCut: boolean) => unknown} Type converts a varint or bytes
 * @typedef {Record<number, [name: string, type?: Type, shape?: 'list' | 'map']>} Schema
 */

const DEPTH_MAX = 12;
const [VARINT, FIXED64, BYTES, FIXED32] = [0, 1, 2, 5];

/**
 * Throws if the bytes are no message.
 * @param {string} binary
 * @param {boolean} isCut whether the end of the message is missing
 */
function* fields(binary, isCut) {
  let at = 0;
  /** @param {number} length */
  const take = (length) => {
    if (length < 0 || (at + length > binary.length && !isCut)) throw new Error('truncated');
    at += length;
    return binary.slice(at - length, at);
  };
  const varint = () => {
    for (let value = 0n, shift = 0n; shift < 70n; shift += 7n) {
      const byte = take(1).charCodeAt(0) || 0;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asIntN(64, value);
    }
    throw new Error('varint too long');
  };
  /** @type {Record<number, () => bigint | string>} */
  const readers = {
    [VARINT]: varint,
    [FIXED64]: () => hexOf(take(8)),
    [BYTES]: () => take(Number(varint())),
    [FIXED32]: () => hexOf(take(4)),
  };
  while (at < binary.length) {
    const tag = varint();
    const read = readers[Number(tag & 7n)];
    if (tag < 8n || !read) throw new Error('invalid tag');
    const raw = read();
    yield { number: Number(tag >> 3n), raw, isCut: at > binary.length };
  }
}

/** A number or text. @param {bigint | string} raw */
export const scalar = (raw) => (typeof raw === 'string' ? shown(raw, '\n\t') : raw);

/**
 * Without a schema, bytes are a message if they are no line of text and parse as one.
 * @param {bigint | string} raw
 * @param {number} depth
 */
function guess(raw, depth) {
  if (typeof raw !== 'string' || depth >= DEPTH_MAX || (utf8(raw) !== null && !/[\0-\x1f]/.test(raw))) {
    return scalar(raw);
  }
  try {
    return decodeMessage(raw, {}, false, depth + 1);
  } catch {
    return scalar(raw);
  }
}

/**
 * Throws if the bytes are no message.
 * @param {string} binary
 * @param {Schema} schema
 * @returns {Message}
 */
export function decodeMessage(binary, schema, isCut = false, depth = 0) {
  /** @type {Message} */
  const decoded = {};
  for (const field of fields(binary, isCut)) {
    /** @type {Schema[number]} */
    const [name, type = scalar, shape] = schema[field.number] ?? [`field ${field.number}`, (raw) => guess(raw, depth)];
    if (shape === 'map') {
      const entry = decodeMessage(String(field.raw), { 1: ['key'], 2: ['value', type] }, field.isCut);
      decoded[name] ??= Object.create(null);
      decoded[name][entry.key ?? ''] = entry.value ?? '';
    } else if (shape === 'list' || name in decoded) {
      if (!Array.isArray(decoded[name])) decoded[name] = name in decoded ? [decoded[name]] : [];
      decoded[name].push(type(field.raw, field.isCut));
    } else {
      decoded[name] = type(field.raw, field.isCut);
    }
  }
  return decoded;
}

/** @param {string} line */
const indented = (line) => `  ${line}`;

/**
 * Lines in the style of YAML.
 * @param {Message} message
 * @returns {string[]}
 */
export function outline(message) {
  const isList = Array.isArray(message);
  return Object.entries(message).flatMap(([name, value]) => {
    const label = isList ? '-' : `${name}:`;
    if (typeof value === 'string' && value.includes('\n')) return [`${label} |`, ...value.split('\n').map(indented)];
    if (typeof value !== 'object') return [`${label} ${value === '' ? '""' : value}`];
    const lines = outline(value);
    if (lines.length === 0) return [`${label} {}`];
    return isList ? [`- ${lines[0]}`, ...lines.slice(1).map(indented)] : [label, ...lines.map(indented)];
  });
}
