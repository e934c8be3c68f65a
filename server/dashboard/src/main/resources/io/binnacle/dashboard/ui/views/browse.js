// The objects of one kind. The URL has the filters and the order.

import {useEffect, useRef, useState} from 'preact/hooks';
import {pluralName} from '../core/discovery.js';
import {whole} from '../core/format.js';
import {html} from '../core/html.js';
import {orderOf, useLiveTable} from '../core/live-table.js';
import {setQuery} from '../core/route.js';
import {Checkbox, Empty, valueOf, whenLoaded} from '../parts/common.js';
import {KindList} from './kind-list.js';
import {ListRows} from './list-rows.js';
import {StateFilter} from './state-filter.js';
import {LOADED_ROWS} from './virtual-table.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {InBrowser} from '../core/types.js' */

const TYPING_MILLIS = 250;
const EVENTS = ['events', 'events.events.k8s.io'];

/** A filter in the URL, which changes when typing pauses. @param {{name: string, value: string, label: string, hint: string, shortcut?: string}} props */
function Filter({name, value, label, hint, shortcut}) {
  const input = useRef(/** @type {HTMLElement | null} */ (null));
  const [text, setText] = useState(value);
  // The URL lags behind the typing, so only a change from elsewhere, such as Back, replaces the text.
  const lastSet = useRef(value);
  useEffect(() => {
    if (value !== lastSet.current) setText((lastSet.current = value));
  }, [value]);
  useEffect(() => {
    const timer = setTimeout(() => text !== lastSet.current && setQuery({[name]: (lastSet.current = text)}), TYPING_MILLIS);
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

/** Only links set a field selector, such as that to the Pods of a Node. @param {{fields: string}} props */
const FieldSelector = ({fields}) => html`
  <button class="selector" aria-label=${`Remove the field selector ${fields}`} onClick=${() => setQuery({fields: ''})}>${fields} ×</button>`;

/** @param {InBrowser} props */
const BrowserNotice = ({loaded, isPartial}) => html`
  <p class=${isPartial ? 'notice warning' : 'notice'} role="note">
    The server does not store these objects, so their health is unknown, and columns are sorted as text, without regard to units.
    ${isPartial && ` Only the first ${whole(loaded)} are listed, searched and sorted. Select a namespace or labels to see others.`}
  </p>`;

/** @param {{kinds: Map<string, Kind>, kind: Kind, query: Record<string, string>}} props */
function ObjectList({kinds, kind, query}) {
  const {namespace = '', search = '', labels = '', fields = '', level = '', reason = '', sort, descending, wide} = query;
  const filters = {search: search.trim(), labelSelector: labels.trim(), fieldSelector: fields, level, reason};
  const order = namespace + orderOf({...filters, sort, descending});
  const [scrolled, setScrolled] = useState({order, offset: 0});
  const offset = scrolled.order === order ? scrolled.offset : 0;
  const table = useLiveTable(kind, namespace, {...filters, sort, descending, offset, rows: LOADED_ROWS});
  const title = pluralName(kind);
  const areEvents = EVENTS.includes(kind.id);
  const searchLabel = areEvents ? 'Search Events' : 'Search names';
  const scope = kind.namespaced && namespace ? ` in the namespace ${namespace}` : '';
  return html`
    <section class=${areEvents ? 'panel objects of-events' : 'panel objects'} aria-label=${title}>
      <header>
        <h1>${title}</h1>
        <small>${table.columns && whole(table.total)}${table.inBrowser?.isPartial && '+'}</small>
        ${fields && html`<${FieldSelector} fields=${fields} />`}
        <${Filter} name="search" value=${search} label=${searchLabel} hint=${`${searchLabel} ( / )`} shortcut="/" />
        <${Filter} name="labels" value=${labels} label="Label selector" hint="Labels: app=web" />
        <${Checkbox} label="Wide" isChecked=${!!wide} onChange=${(/** @type {boolean} */ isWide) => setQuery({wide: isWide})} />
      </header>
      ${table.inBrowser
        ? html`<${BrowserNotice} ...${table.inBrowser} />`
        : table.columns && html`<${StateFilter} table=${table} areEvents=${areEvents} level=${level} reason=${reason} />`}
      ${whenLoaded({data: table.columns, error: table.error}, (columns) =>
        table.total
          ? html`
            <${ListRows} kinds=${kinds} kind=${kind} table=${table} columns=${columns} isWide=${!!wide} order=${order}
              onScroll=${(/** @type {number} */ first) => setScrolled({order, offset: first})} />`
          : html`<${Empty}>No ${Object.values(filters).some(Boolean) ? 'matching ' : ''}${title}${scope}<//>`)}
    </section>`;
}

/** @param {{kinds: Map<string, Kind>, kind: Kind, query: Record<string, string>}} props */
export const Browse = ({kinds, kind, query}) => html`
  <div class="browse">
    <${KindList} kinds=${kinds} selected=${kind} />
    <${ObjectList} key=${kind.id} kinds=${kinds} kind=${kind} query=${query} />
  </div>`;
