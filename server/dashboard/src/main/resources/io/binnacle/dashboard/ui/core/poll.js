// Repeated reads. A hidden tab sends no requests: browsers allow only six connections to a server.

import {useEffect, useRef, useState} from 'preact/hooks';
import {ApiError, FORBIDDEN} from './api.js';

/**
 * After an error, `data` is the last result.
 * @template T @typedef {{data?: T, error?: ApiError}} Loaded
 */

const FORBIDDEN_SECONDS = 30;
const RETRY_SECONDS = 3;

/** A response that is expensive for the server is requested less often. */
const PAUSE_PER_REQUEST_TIME = 4;

/** Resolves after the time, or when aborted. @param {number} seconds @param {AbortSignal} signal */
export function pause(seconds, signal) {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
      resolve(undefined);
    };
    const timer = setTimeout(end, signal.aborted ? 0 : seconds * 1000);
    signal.addEventListener('abort', end);
  });
}

/**
 * Runs a task while the tab is visible, and starts it again when the tab reappears or a dependency changes.
 * @param {(signal: AbortSignal) => unknown} task @param {unknown[]} dependencies
 */
export function useTask(task, dependencies) {
  useEffect(() => {
    let running = new AbortController();
    const restart = () => {
      running.abort();
      running = new AbortController();
      if (!document.hidden) task(running.signal);
    };
    restart();
    document.addEventListener('visibilitychange', restart);
    return () => {
      running.abort();
      document.removeEventListener('visibilitychange', restart);
    };
  }, dependencies);
}

/**
 * @template T
 * @param {string} key identifies what is read; a result for another key is never returned
 * @param {number} seconds between reads; 0 to read once
 * @param {(signal: AbortSignal, previous: T | undefined) => Promise<T>} read
 * @param {unknown} [trigger] a new value causes a read at once
 * @returns {Loaded<T>}
 */
export function usePoll(key, seconds, read, trigger) {
  const [state, setState] = useState(/** @type {Loaded<T> & {key?: string}} */ ({}));
  const latest = useRef(state);
  latest.current = state;
  useTask(
    async (signal) => {
      let data = latest.current.key === key ? latest.current.data : undefined;
      while (!signal.aborted) {
        const started = performance.now();
        let error;
        try {
          data = await read(signal, data);
        } catch (failure) {
          error = ApiError.of(failure);
        }
        if (signal.aborted) return;
        if (error?.status === FORBIDDEN) data = undefined;
        setState({key, data, error});
        if (!error && !seconds) return;
        const wait = Math.max(seconds, (PAUSE_PER_REQUEST_TIME * (performance.now() - started)) / 1000);
        await pause(error?.status === FORBIDDEN ? FORBIDDEN_SECONDS : error ? RETRY_SECONDS : wait, signal);
      }
    },
    [key, trigger],
  );
  return state.key === key ? state : {};
}

/** Returns the time, and renders the component again every second. */
export function useNow() {
  const [, setNow] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return Date.now();
}
