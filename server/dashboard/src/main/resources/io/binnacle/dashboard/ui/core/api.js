// Requests to the server that the page came from. Paths are relative, so they work behind any proxy.

import {parseForDisplay} from './exact-json.js';

/** @import {Kind} from './discovery.js' */

const TIMEOUT_MILLIS = 15_000;
const FIELD_MANAGER = 'binnacle-dashboard';

export const DISCONNECTED = 0;
export const BAD_REQUEST = 400;
export const FORBIDDEN = 403;
export const NOT_FOUND = 404;
export const CONFLICT = 409;
const GATEWAY_TIMEOUT = 504;

export class ApiError extends Error {
  /** @param {number} status the HTTP status, or DISCONNECTED @param {string} message */
  constructor(status, message) {
    super(message);
    this.status = status;
  }

  /** @param {unknown} error what a request, or reading its response, has thrown */
  static of(error) {
    if (error instanceof ApiError) return error;
    const timedOut = error instanceof DOMException && error.name === 'TimeoutError';
    return new ApiError(DISCONNECTED, timedOut ? 'the request timed out' : 'cannot connect to the server');
  }
}

/** @typedef {Record<string, string | number | boolean | undefined>} Query empty and false values are left out */

/** @param {string} path @param {Query} query */
export function withQuery(path, query) {
  const pairs = Object.entries(query).flatMap(([name, value]) => (value ? [[name, String(value)]] : []));
  return pairs.length ? `${path}?${new URLSearchParams(pairs)}` : path;
}

/**
 * Names come from links and objects. The browser or the server would read these as another path.
 * @param {string} text
 */
function segment(text) {
  if (/^\.{0,2}$|[/%]/.test(text)) throw new ApiError(BAD_REQUEST, `"${text}" is not a valid name`);
  return encodeURIComponent(text);
}

/** @param {Kind} kind @param {string} namespace empty for all @param {...string} rest the name and subresource */
export function pathOf(kind, namespace, ...rest) {
  const group = kind.group ? ['apis', kind.group] : ['api'];
  const scope = kind.namespaced && namespace ? ['namespaces', namespace] : [];
  return `../${[...group, kind.version, ...scope, kind.plural, ...rest].map(segment).join('/')}`;
}

/** Returns a successful response. It has no time limit, for streams. @param {string} path @param {RequestInit} init */
export async function request(path, init) {
  const response = await fetch(path, {...init, headers: {Accept: 'application/json', ...init.headers}});
  if (response.ok) return response;
  const text = await response.text();
  if (response.headers.get('Content-Type')?.startsWith('application/json')) {
    throw new ApiError(response.status, JSON.parse(text).message);
  }
  // A proxy that cannot reach the server responds in plain text.
  throw new ApiError(response.status >= 500 ? DISCONNECTED : response.status, text.slice(0, 200).trim());
}

/** @param {string} path @param {RequestInit} [init] */
export async function responseText(path, init = {}) {
  const timeout = AbortSignal.timeout(TIMEOUT_MILLIS);
  const signal = init.signal ? AbortSignal.any([init.signal, timeout]) : timeout;
  return (await request(path, {...init, signal})).text();
}

/** @param {string} path @param {RequestInit} [init] @returns {Promise<any>} */
export const json = async (path, init) => parseForDisplay(await responseText(path, init));

/** @param {string} method @param {string} path @param {Query} query @param {string} type @param {string} body */
export async function write(method, path, query, type, body) {
  const fieldManager = method !== 'DELETE' && FIELD_MANAGER;
  try {
    return await responseText(withQuery(path, {...query, fieldManager}), {method, headers: {'Content-Type': type}, body});
  } catch (failure) {
    const {status, message} = ApiError.of(failure);
    const isUnknown = (status === DISCONNECTED || status === GATEWAY_TIMEOUT) && !query.dryRun;
    throw new ApiError(status, isUnknown ? `${message}; the server may still have made the change` : message);
  }
}

/** Yields the complete lines of a stream as they arrive. @param {Response} response */
export async function* lineBatches(response) {
  const body = /** @type {ReadableStream<BufferSource>} */ (response.body);
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let partial = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const lines = chunk.value.split('\n');
    lines[0] = partial + lines[0];
    partial = lines.pop() ?? '';
    yield lines;
  }
  if (partial) yield [partial];
}
