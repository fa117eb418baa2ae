import { useEffect, useState } from './preact.js';

// In a variable and not in a cookie, so that no other site can make the browser send it.
let token = '';

export class Refusal extends Error {
  constructor({ status, error, startup }) {
    super(error);
    this.status = status;
    this.startup = startup;
  }
}

/** @param {object} [body] makes it a POST */
async function send(path, parameters, signal, body) {
  const given = Object.entries(parameters ?? {}).filter(([, value]) => value);
  const headers = { ...(token && { Authorization: token }), ...(body && { 'Content-Type': 'application/json' }) };
  const response = await fetch(`api/${path}?${new URLSearchParams(given)}`, {
    signal,
    headers,
    method: body ? 'POST' : 'GET',
    body: body && JSON.stringify(body),
  });
  if (response.ok) return response;
  const { error, startup } = await response.json().catch(() => ({ error: response.statusText }));
  throw new Refusal({ status: response.status, error, startup });
}

export const ask = async (path, parameters, signal) => (await send(path, parameters, signal)).json();
export const post = async (path, body) => (await send(path, {}, undefined, body)).json();
export const download = async (path, parameters) => (await send(path, parameters)).blob();

export async function logIn(name, password) {
  ({ token } = await post('login', { name, password }));
}

/** The lines of a stream, parsed. */
export async function* lines(path, parameters, signal) {
  const reader = (await send(path, parameters, signal)).body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = '', piece; !(piece = await reader.read()).done; ) {
    const texts = (rest + piece.value).split('\n');
    rest = texts.pop();
    for (const line of texts.map((text) => JSON.parse(text))) {
      if (line.error) throw new Refusal(line);
      yield line;
    }
  }
}

export const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/**
 * The state that `work` sets while the component shows these `inputs`.
 * @param {(set: (data: any) => void, signal: AbortSignal) => Promise<void>} work
 * @returns {{data?: any, error?: Error}}
 */
export function useWork(inputs, work) {
  const name = JSON.stringify(inputs);
  const [state, setState] = useState({});
  useEffect(() => {
    const abort = new AbortController();
    const set = (next) => abort.signal.aborted || setState({ name, ...next });
    work((data, error) => set({ data, error }), abort.signal).catch((error) => set({ error }));
    return () => abort.abort();
  }, [name]);
  return state.name === name ? state : {};
}

/** The answer to one question. @param {number} [everyMillis] asks again and again while the page is seen */
export function useAnswer(path, parameters, everyMillis) {
  return useWork([path, parameters], async (set, signal) => {
    do {
      await ask(path, parameters, signal).then(set, (error) => set(undefined, error));
      do await pause(everyMillis ?? 0);
      while (everyMillis && document.hidden && !signal.aborted);
    } while (everyMillis && !signal.aborted);
  });
}
