// Everything on screen is in the address, so that a link is a finding: #/keys/app%2F?key=app%2Fa&rev=812
import { useEffect, useState } from './preact.js';
import { binaryOf, decode, encode, utf8 } from './text.js';

/** Bytes in an address: as text, or after a tilde in base64url. @param {string} binary */
export function spell(binary) {
  const text = utf8(binary);
  return text === null || text.startsWith('~') ? `~${encode(binary)}` : text;
}

export function unspell(text = '') {
  try {
    return text.startsWith('~') ? decode(text.slice(1)) : binaryOf(text);
  } catch {
    return binaryOf(text);
  }
}

/** @param {string} screen @param {string} path @param {object} query */
export function link(screen, path = '', query = {}) {
  const given = new URLSearchParams(Object.entries(query).filter(([, value]) => value)).toString();
  return `#/${screen}${path && `/${encodeURIComponent(path)}`}${given && `?${given}`}`;
}

/** @param {string} address */
export const go = (address) => location.assign(address);

/** Like `go`, for what changes too often to deserve a place in the browser's history. @param {string} address */
export const drift = (address) => location.replace(address);

/** @returns {import('./model.js').Route} */
function parse() {
  const [, screen, path, query] = location.hash.match(/^(?:#\/([a-z]*))?\/?([^?]*)\??(.*)$/s) ?? [];
  return {
    screen: screen || 'now',
    path: new URLSearchParams(`path=${path.replaceAll('&', '%26').replaceAll('+', '%2B')}`).get('path') ?? '',
    query: Object.fromEntries(new URLSearchParams(query)),
  };
}

export function useRoute() {
  const [route, setRoute] = useState(parse);
  useEffect(() => {
    addEventListener('hashchange', () => setRoute(parse()));
    setRoute(parse());
  }, []);
  return route;
}
