// A list as a Table, loaded page by page and kept current by a watch.

import {useMemo, useState} from 'preact/hooks';
import {ApiError, DISCONNECTED, FORBIDDEN, GONE, json, lineBatches, pathOf, request, withQuery} from './api.js';
import {pause, useTask} from './poll.js';

/** @import {Query} from './api.js' */
/** @import {Kind} from './discovery.js' */
/** @typedef {{name: string, priority?: number, description?: string}} Column */
/** @typedef {{key: string, cells: unknown[], object: any}} Row */

const PAGE_ROWS = 500;
const RENDER_MILLIS = 200;
const RELIST_SECONDS = 3;
const WATCH_SECONDS = 300;
const HEADERS = {Accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'};

/** Aggregated APIs need not support Tables. @param {any} body @returns {{columns?: Column[], rows: Row[]}} */
function tableOf(body) {
  const isTable = body.kind === 'Table';
  /** @type {Omit<Row, 'key'>[]} */
  const rows = isTable
    ? (body.rows ?? [])
    : (body.items ?? [body]).map((/** @type {any} */ object) => ({cells: [object.metadata.name, ''], object}));
  return {
    columns: isTable ? body.columnDefinitions : [{name: 'Name'}, {name: 'Age'}],
    rows: rows.map(({cells, object}) => {
      const {namespace, name} = object.metadata;
      delete object.metadata.managedFields;
      return {key: namespace ? `${namespace}/${name}` : name, cells, object};
    }),
  };
}

export class LiveTable {
  /** @type {Column[] | undefined} undefined until the first page has arrived */
  columns;
  /** @type {Row[]} in the server's order */
  rows = [];
  /** @type {ApiError | undefined} */
  error;
  /** @type {number | undefined} the objects after the loaded pages, if the server counted them */
  remaining;
  /** Increases with each request for another page. */
  pages = 1;

  /** @type {Map<string, Row>} */
  #byKey = new Map();
  #loadedPages = 0;
  #lastKey = '';
  #continue = '';
  /** Where the watch resumes; empty if the list must be read again. */
  #version = '';
  #isRenderDue = false;
  #path;
  #query;
  #isWatchable;
  #render;

  /** @param {() => string} path @param {Query} query @param {boolean} isWatchable @param {() => void} render */
  constructor(path, query, isWatchable, render) {
    this.#path = path;
    this.#query = query;
    this.#isWatchable = isWatchable;
    this.#render = render;
  }

  get hasMore() {
    return this.#continue !== '';
  }

  loadMore() {
    if (this.hasMore && this.pages === this.#loadedPages) {
      this.pages++;
      this.#render();
    }
  }

  /** @param {AbortSignal} signal */
  async run(signal) {
    while (!signal.aborted) {
      try {
        if (!this.#version || this.#loadedPages < this.pages) await this.#list(signal);
        if (this.#isWatchable) {
          await this.#watch(signal);
          await pause(1, signal);
          continue;
        }
        this.#version = '';
      } catch (failure) {
        if (signal.aborted) return;
        const error = ApiError.of(failure);
        if (error.status !== DISCONNECTED) this.#version = '';
        if (error.status === GONE) continue;
        this.error = error;
        this.#changed();
      }
      await pause(RELIST_SECONDS, signal);
    }
  }

  /** @param {AbortSignal} signal */
  async #list(signal) {
    const isNextPage = this.#version !== '' && this.hasMore;
    const paging = isNextPage ? {limit: PAGE_ROWS, continue: this.#continue} : {limit: this.pages * PAGE_ROWS};
    const body = await json(withQuery(this.#path(), {...this.#query, ...paging}), {signal, headers: HEADERS});
    const {columns, rows} = tableOf(body);
    if (!isNextPage) this.#byKey.clear();
    rows.forEach((row) => this.#byKey.set(row.key, row));
    this.columns = columns ?? this.columns ?? [];
    this.remaining = body.metadata.remainingItemCount;
    this.error = undefined;
    this.#loadedPages = this.pages;
    this.#lastKey = rows.at(-1)?.key ?? this.#lastKey;
    this.#continue = body.metadata.continue ?? '';
    // A later page shows the time of the first one, so the watch goes back to that version.
    this.#version = body.metadata.resourceVersion ?? '';
    this.#changed();
  }

  /** @param {AbortSignal} signal */
  async #watch(signal) {
    const query = {...this.#query, watch: true, resourceVersion: this.#version, timeoutSeconds: WATCH_SECONDS};
    const ending = new AbortController();
    try {
      const init = {signal: AbortSignal.any([signal, ending.signal]), headers: HEADERS};
      const response = await request(withQuery(this.#path(), query), init);
      this.error = undefined;
      for await (const lines of lineBatches(response)) {
        lines.forEach((line) => this.#apply(JSON.parse(line)));
        this.#changed();
        if (this.#byKey.size > (this.pages + 1) * PAGE_ROWS) throw new ApiError(GONE, 'the pages have overflowed');
      }
    } catch (failure) {
      if (ApiError.of(failure).status !== FORBIDDEN) throw failure;
      this.#isWatchable = false;
    } finally {
      ending.abort();
    }
  }

  /** @param {{type: string, object: any}} event */
  #apply({type, object}) {
    if (type === 'ERROR') throw new ApiError(object.code, object.message);
    this.#version = object.metadata.resourceVersion;
    for (const row of tableOf(object).rows) {
      if (type === 'DELETED') this.#byKey.delete(row.key);
      else if (!this.hasMore || row.key <= this.#lastKey) this.#byKey.set(row.key, row);
    }
  }

  #changed() {
    if (this.#isRenderDue) return;
    this.#isRenderDue = true;
    setTimeout(
      () => {
        this.#isRenderDue = false;
        this.rows = [...this.#byKey.values()].sort((one, other) => (one.key < other.key ? -1 : 1));
        this.#render();
      },
      this.rows.length ? RENDER_MILLIS : 0,
    );
  }
}

/** @param {Kind} kind @param {string} namespace @param {Query} query */
export function useLiveTable(kind, namespace, query) {
  const [, setRenders] = useState(0);
  const render = () => setRenders((count) => count + 1);
  const table = useMemo(
    () => new LiveTable(() => pathOf(kind, namespace), query, kind.verbs.includes('watch'), render),
    [kind.id, kind.version, namespace, JSON.stringify(query)],
  );
  useTask((signal) => table.run(signal), [table, table.pages]);
  return table;
}
