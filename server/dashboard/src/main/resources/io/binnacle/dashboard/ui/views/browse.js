// The objects of one kind, with kubectl's columns.

import {useEffect, useMemo, useRef, useState} from 'preact/hooks';
import {pluralName} from '../core/discovery.js';
import {age, textOf, whole} from '../core/format.js';
import {html} from '../core/html.js';
import {useLiveTable} from '../core/live-table.js';
import {useNow} from '../core/poll.js';
import {objectHref, setQuery} from '../core/route.js';
import {Badge, Checkbox, Empty, valueOf, whenLoaded} from '../parts/common.js';
import {KindList} from './kind-list.js';
import {VirtualTable} from './virtual-table.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Column, LiveTable, Row} from '../core/live-table.js' */

const TYPING_MILLIS = 250;
const MAX_CHARACTERS = 70;

/** Padding and a badge. */
const EXTRA_CHARACTERS = 5;

/** @type {[RegExp, string][]} the first match decides */
const STATUS_LEVELS = [
  [/BackOff|Err|Fail|NotReady|Unknown|OOM|Evicted|Lost|Invalid/, 'error'],
  [/^(Running|Ready|Active|Bound|Available|Complete)/, 'ok'],
  [/Pending|Creating|Init|Terminating|Gated/, 'warning'],
];

/** @param {string} status @param {Row} row */
function levelOf(status, {cells}) {
  const hasUnreadyContainers = cells.some((cell) => /^(\d+)\/(?!\1$)\d+$/.test(textOf(cell)));
  return status === 'Running' && hasUnreadyContainers ? 'warning' : STATUS_LEVELS.find(([pattern]) => pattern.test(status))?.[1];
}

/** A filter in the URL, which changes when typing pauses. @param {{name: string, value: string, label: string, hint: string, shortcut?: string}} props */
function Filter({name, value, label, hint, shortcut}) {
  const input = useRef(/** @type {HTMLElement | null} */ (null));
  const [text, setText] = useState(value);
  useEffect(() => {
    if (document.activeElement !== input.current) setText(value);
  }, [value]);
  useEffect(() => {
    const timer = setTimeout(() => text !== value && setQuery({[name]: text}), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [text]);
  useEffect(() => {
    /** @param {KeyboardEvent} event */
    const focus = (event) => {
      if (event.key !== shortcut || event.target instanceof HTMLInputElement) return;
      event.preventDefault();
      input.current?.focus();
    };
    addEventListener('keydown', focus);
    return () => removeEventListener('keydown', focus);
  }, []);
  return html`
    <input ref=${input} type="search" aria-label=${label} placeholder=${hint} value=${text} spellcheck=${false}
      onInput=${(/** @type {Event} */ event) => setText(valueOf(event))} />`;
}

/** @param {{kind: Kind, table: LiveTable, columns: Column[], showsNamespace: boolean, isWide: boolean}} props */
function Rows({kind, table, columns, showsNamespace, isWide}) {
  const now = useNow();
  const shown = useMemo(() => {
    const all = columns
      .map((column, index) => ({...column, text: (/** @type {Row} */ row) => textOf(row.cells[index])}))
      .filter(({priority}) => isWide || !priority);
    if (showsNamespace) all.unshift({name: 'Namespace', text: (row) => row.object.metadata.namespace});
    return all.map((column) => {
      const longest = table.rows.reduce((most, row) => Math.max(most, column.text(row).length), column.name.length);
      return {...column, characters: Math.min(MAX_CHARACTERS, longest + EXTRA_CHARACTERS)};
    });
  }, [table.rows, columns, showsNamespace, isWide]);
  const linked = Math.max(+showsNamespace, shown.findIndex(({name}) => name === 'Name' || name === 'Object'));

  /** @param {Row} row */
  const cellsOf = (row) =>
    shown.map(({name, text}, index) => {
      const {metadata} = row.object;
      const value = text(row);
      if (index === linked) return html`<a href=${objectHref({...metadata, resource: kind.id})}>${value}</a>`;
      if (name === 'Age') return age(metadata.creationTimestamp, now);
      const level = name === 'Status' && levelOf(value, row);
      return level ? html`<${Badge} level=${level}>${value}<//>` : html`<span title=${value}>${value}</span>`;
    });
  return html`
    <${VirtualTable} label=${pluralName(kind)} columns=${shown} rows=${table.rows} cellsOf=${cellsOf} onNearEnd=${() => table.loadMore()} />`;
}

/** @param {LiveTable} table */
function countOf({columns, rows, hasMore, remaining}) {
  if (!columns) return '';
  return hasMore && remaining === undefined ? `${whole(rows.length)}+` : whole(rows.length + (remaining ?? 0));
}

/** @param {{kind: Kind, query: Record<string, string>}} props */
function ObjectList({kind, query: {namespace = '', search = '', labels = '', wide}}) {
  const table = useLiveTable(kind, namespace, {binnacleNameContains: search.trim(), labelSelector: labels.trim()});
  const title = pluralName(kind);
  const scope = kind.namespaced && namespace ? ` in the namespace ${namespace}` : '';
  return html`
    <section class="panel objects" aria-label=${title}>
      <header>
        <h1>${title}</h1>
        <small>${countOf(table)}</small>
        <${Filter} name="search" value=${search} label="Search names" hint="Search names ( / )" shortcut="/" />
        <${Filter} name="labels" value=${labels} label="Label selector" hint="Labels: app=web" />
        <${Checkbox} label="Wide" isChecked=${!!wide} onChange=${(/** @type {boolean} */ isWide) => setQuery({wide: isWide})} />
      </header>
      ${whenLoaded({data: table.columns, error: table.error}, (columns) =>
        table.rows.length
          ? html`<${Rows} kind=${kind} table=${table} columns=${columns} showsNamespace=${kind.namespaced && !namespace} isWide=${!!wide} />`
          : html`<${Empty}>No ${search || labels ? 'matching ' : ''}${title}${scope}<//>`)}
    </section>`;
}

/** @param {{kinds: Map<string, Kind>, kind: Kind, query: Record<string, string>}} props */
export const Browse = ({kinds, kind, query}) => html`
  <div class="browse">
    <${KindList} kinds=${kinds} selected=${kind} />
    <${ObjectList} key=${kind.id} kind=${kind} query=${query} />
  </div>`;
