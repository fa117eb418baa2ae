// How every panel of the console and the playground gets its data, and keeps it current.
/** @import { Query } from './api.js' */
import { useEffect, useRef, useState } from './preact.js';
import { ask, isPassing } from './api.js';

/**
 * @typedef {object} Result
 * @property {any} [data] the last that was loaded, also beside an error
 * @property {Error & {status?: number}} [error]
 * @property {number} [at] when the data arrived
 * @property {boolean} [isLate] whether newer data should have arrived by now
 * @typedef {object} Pace
 * @property {number} [everyMillis] the pause between two loads
 * @property {unknown} [follows] it loads again whenever this changes
 */

const RETRY_MILLIS = 1000;
const LATE_MILLIS = 3000;
const HIDDEN_MILLIS = 250;

const refreshes = new EventTarget();

/** Has every panel load again. */
export const refresh = () => refreshes.dispatchEvent(new Event('refresh'));

/** @param {number} millis */
export const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/**
 * The state that `work` sets while the component shows these `inputs`.
 * @param {unknown[]} inputs
 * @param {(set: (result: Result) => void, signal: AbortSignal) => Promise<void>} work
 * @returns {Result}
 */
export function useWork(inputs, work) {
  const name = JSON.stringify(inputs);
  const [state, setState] = useState({ name: '', result: {} });
  useEffect(() => {
    const abort = new AbortController();
    /** @param {Result} result */
    const set = (result) => abort.signal.aborted || setState({ name, result });
    work(set, abort.signal).catch((error) => set({ error }));
    return () => abort.abort();
  }, [name]);
  return state.name === name ? state.result : {};
}

/**
 * What `load` sets. It runs again at its pace, at a refresh and after a failure that may pass, but never twice at once
 * or in a hidden tab. The old data stay on screen meanwhile.
 * @param {unknown[]} inputs other inputs mean other data, so the old ones go at once
 * @param {(set: (data: any) => void, signal: AbortSignal, before: any) => Promise<void>} load
 * @param {Pace} [pace]
 */
export function useData(inputs, load, { everyMillis, follows } = {}) {
  const wake = useRef(() => {});
  useEffect(() => wake.current(), [follows]);
  return useWork(inputs, async (show, signal) => {
    refreshes.addEventListener('refresh', () => wake.current(), { signal });
    /** @type {Result} */
    let result = {};
    let late = 0;
    const expectMore = () => {
      clearTimeout(late);
      late = setTimeout(() => show({ ...result, isLate: true }), LATE_MILLIS);
    };
    /** @param {any} data */
    const set = (data) => {
      show(result = { data, at: Date.now() });
      expectMore();
    };
    while (!signal.aborted) {
      const woken = new Promise((resolve) => {
        wake.current = () => resolve(undefined);
      });
      expectMore();
      await load(set, signal, result.data).catch((error) => show(result = { ...result, error }));
      clearTimeout(late);
      const wait = result.error && (everyMillis || isPassing(result.error)) ? RETRY_MILLIS : everyMillis;
      await (wait ? Promise.race([woken, pause(wait)]) : woken);
      while (document.hidden && !signal.aborted) await pause(HIDDEN_MILLIS);
    }
  });
}

/** The answer to one request. @param {string} path @param {Query} parameters @param {Pace} [pace] */
export const useAnswer = (path, parameters, pace) =>
  useData([path, parameters], async (set, signal) => set(await ask(path, parameters, signal)), pace);
