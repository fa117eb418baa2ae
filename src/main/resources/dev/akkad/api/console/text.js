// Keys and values are "binary strings" here: one character for each byte.

/** @param {string} encoded base64url, as the member sends it */
export const decode = (encoded) => atob(encoded.replaceAll('-', '+').replaceAll('_', '/'));
/** @param {string} binary */
export const encode = (binary) => btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** @param {string} binary */
const bytesOf = (binary) => Uint8Array.from(binary, (char) => char.charCodeAt(0));
/** @param {string} text */
export const binaryOf = (text) =>
  Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('');
/** @param {number} number @param {number} digits */
const hex = (number, digits) => number.toString(16).padStart(digits, '0');
/** @param {string} binary */
export const hexOf = (binary) => Array.from(binary, (char) => hex(char.charCodeAt(0), 2)).join(' ');

/** @param {string} binary @returns {string | null} null if the bytes are not UTF-8 */
export function utf8(binary) {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytesOf(binary));
  } catch {
    return null;
  }
}

// Characters that would hide themselves, or reorder the text around them.
const UNSEEN = /[\0-\x1f\x7f-\x9f\xad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g;

/**
 * Text in which every character can be seen.
 * @param {string} text
 * @param {string} kept control characters that stay as they are
 */
export function visible(text, kept = '') {
  return text.replace(UNSEEN, (char) => {
    const code = char.charCodeAt(0);
    if (kept.includes(char)) return char;
    return code < 0x20 ? String.fromCharCode(0x2400 + code) : `⟨U+${hex(code, 4).toUpperCase()}⟩`;
  });
}

/** Bytes as they were typed; if they are not UTF-8, those beyond ASCII as \xNN. @param {string} binary */
export function shown(binary, kept = '') {
  return visible(utf8(binary) ?? binary.replace(/[\x80-\xff]/g, (char) => `\\x${hex(char.charCodeAt(0), 2)}`), kept);
}

const NUMBER = new Intl.NumberFormat('en-US');
const CLOCK = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
/** Swedish dates are those of ISO 8601. */
const DATE = new Intl.DateTimeFormat('sv-SE');

/** @param {number} value */
export const number = (value) => NUMBER.format(value);
/** @param {number} value @param {string} one */
export const count = (value, one, many = `${one}s`) => `${number(value)} ${value === 1 ? one : many}`;
/** @param {number[]} values */
export const sum = (values) => values.reduce((total, value) => total + value, 0);
/** @param {number | null | undefined} value @param {(value: number) => string} format */
export const optional = (value, format) => (typeof value === 'number' ? format(value) : '–');
/** @param {number} millis */
export const clock = (millis) => CLOCK.format(millis);
/** @param {number} millis */
export const dateTime = (millis) => `${DATE.format(millis)} ${clock(millis)}`;
export const zone = () => CLOCK.resolvedOptions().timeZone;

/** @param {number} micros */
export function millis(micros) {
  if (micros >= 1_000_000) return `${(micros / 1_000_000).toFixed(1)} s`;
  return `${(micros / 1000).toFixed(micros > 0 && micros < 10_000 ? 1 : 0)} ms`;
}

/** @param {number} bytes */
export function size(bytes) {
  const unit = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return unit === 0 ? count(bytes, 'byte') : `${(bytes / 1024 ** unit).toFixed(1)} ${' KMGT'[unit]}iB`;
}

/** @param {number} millis */
export function span(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${number(Math.floor(seconds / 86_400))} days`;
}

/** The whole of it: 3 h 59 min 59 s. @param {number} seconds */
export function duration(seconds) {
  const [days, hours, minutes] = [seconds / 86_400, (seconds / 3600) % 24, (seconds / 60) % 60].map(Math.floor);
  const parts = [days && count(days, 'day'), hours && `${hours} h`, minutes && `${minutes} min`, seconds % 60 && `${seconds % 60} s`];
  return parts.filter(Boolean).join(' ') || '0 s';
}
