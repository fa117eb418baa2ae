import { useEffect, useState } from './preact.js';

/** @typedef {Record<string, string | number | undefined>} Query */

// In the tab's storage and not in a cookie, so that no other site or port can make the browser send it.
const TOKEN = 'token';
const UNAUTHORIZED = 401;
const LOGOUT_MILLIS_MAX = 5000;

export class Refusal extends Error {
  /** @param {{status: number, error: string, startup?: any}} answer */
  constructor({ status, error, startup }) {
    super(error);
    this.status = status;
    this.startup = startup;
  }
}

/**
 * @param {string} path
 * @param {Query} [parameters]
 * @param {AbortSignal} [signal]
 * @param {object} [body] makes it a POST
 */
async function send(path, parameters = {}, signal, body) {
  const token = sessionStorage.getItem(TOKEN);
  const given = Object.entries(parameters).flatMap(([name, value]) => (value ? [[name, String(value)]] : []));
  const headers = { ...(token && { Authorization: token }), ...(body && { 'Content-Type': 'application/json' }) };
  const response = await fetch(`api/${path}?${new URLSearchParams(given)}`, {
    signal,
    headers,
    method: body ? 'POST' : 'GET',
    body: body && JSON.stringify(body),
  });
  if (response.ok) return response;
  if (response.status === UNAUTHORIZED && token === sessionStorage.getItem(TOKEN)) sessionStorage.removeItem(TOKEN);
  const { error, startup } = await response.json().catch(() => ({ error: response.statusText }));
  throw new Refusal({ status: response.status, error, startup });
}

/** @type {(path: string, parameters?: Query, signal?: AbortSignal) => Promise<any>} */
export const ask = async (path, parameters, signal) => (await send(path, parameters, signal)).json();

/** @type {(path: string, body: object) => Promise<any>} */
export const post = async (path, body) => (await send(path, {}, undefined, body)).json();

/** @type {(path: string, parameters: Query) => Promise<Blob>} */
export const download = async (path, parameters) => (await send(path, parameters)).blob();

/** False for a user whom a client certificate names. */
export const hasLogin = () => sessionStorage.getItem(TOKEN) !== null;

/** @param {string} name @param {string} password */
export async function logIn(name, password) {
  const { token } = await post('login', { name, password });
  sessionStorage.setItem(TOKEN, token);
}

/** If the member does not answer, its copy of the login expires unused. */
export async function logOut() {
  await Promise.allSettled([send('logout', {}, AbortSignal.timeout(LOGOUT_MILLIS_MAX), {})]);
  sessionStorage.removeItem(TOKEN);
}

/**
 * The lines of a stream, parsed.
 * @param {string} path
 * @param {Query} parameters
 * @param {AbortSignal} signal
 */
export async function* lines(path, parameters, signal) {
  const { body } = await send(path, parameters, signal);
  if (!body) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const texts = (rest + piece.value).split('\n');
    rest = texts.pop() ?? '';
    for (const line of texts.map((text) => JSON.parse(text))) {
      if (line.error) throw new Refusal(line);
      yield line;
    }
  }
}

/** @param {number} millis */
export const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/** @typedef {{data?: any, error?: Error & {status?: number}}} Result */

/**
 * The state that `work` sets while the component shows these `inputs`.
 * @param {unknown[]} inputs
 * @param {(set: (data: any, error?: Error) => void, signal: AbortSignal) => Promise<void>} work
 * @returns {Result}
 */
export function useWork(inputs, work) {
  const name = JSON.stringify(inputs);
  const [state, setState] = useState({ name: '', result: {} });
  useEffect(() => {
    const abort = new AbortController();
    /** @param {Result} result */
    const set = (result) => abort.signal.aborted || setState({ name, result });
    work((data, error) => set({ data, error }), abort.signal).catch((error) => set({ error }));
    return () => abort.abort();
  }, [name]);
  return state.name === name ? state.result : {};
}

/**
 * The answer to one request.
 * @param {string} path
 * @param {Query} parameters
 * @param {number} [everyMillis] repeats it while the page is visible
 */
export function useAnswer(path, parameters, everyMillis) {
  return useWork([path, parameters], async (set, signal) => {
    do {
      await ask(path, parameters, signal).then(set, (error) => set(undefined, error));
      do await pause(everyMillis ?? 0);
      while (everyMillis && document.hidden && !signal.aborted);
    } while (everyMillis && !signal.aborted);
  });
}
