// Small parts that many views use.

import {DISCONNECTED, FORBIDDEN} from '../core/api.js';
import {html} from '../core/html.js';
import {objectHref} from '../core/route.js';

/** @import {ApiError} from '../core/api.js' */
/** @import {Children} from '../core/html.js' */
/** @import {Loaded} from '../core/poll.js' */
/** @import {Reference} from '../core/types.js' */

/** @param {{title: string, note?: Children, tools?: Children, children: Children}} props */
export const Panel = ({title, note, tools, children}) => html`
  <section class="panel" aria-label=${title}>
    <header><h2>${title}</h2>${note !== undefined && html`<small>${note}</small>`}${tools}</header>
    ${children}
  </section>`;

/** @param {{children: Children}} props */
export const Empty = ({children}) => html`<p class="empty">${children}</p>`;

/** @param {{error: ApiError}} props */
export function Failure({error: {status, message}}) {
  if (status === FORBIDDEN) return html`<p class="notice" role="alert"><b>Access denied.</b> ${message}</p>`;
  const title = status === DISCONNECTED ? 'Disconnected.' : 'Request failed.';
  return html`<p class="notice error" role="alert"><b>${title}</b> ${message}</p>`;
}

/**
 * Shows data, or why there is none. The header reports a lost connection, so old data is only dimmed.
 * @template T @param {Loaded<T>} loaded @param {(data: T) => Children} show
 */
export function whenLoaded({data, error}, show) {
  if (data === undefined) return error ? html`<${Failure} error=${error} />` : html`<${Empty}>Loading…<//>`;
  return html`
    ${error && error.status !== DISCONNECTED && html`<${Failure} error=${error} />`}
    <div class=${error ? 'loaded stale' : 'loaded'}>${show(data)}</div>`;
}

/** Each level has its own shape, so color is not needed. @param {{level: string, children: Children}} props */
export const Badge = ({level, children}) => html`<span class="badge ${level}">${children}</span>`;

/** @param {{object: Pick<Reference, 'resource' | 'namespace' | 'name'>}} props */
export const ObjectLink = ({object}) =>
  object.resource ? html`<a href=${objectHref(object)}>${object.name}</a>` : object.name;

/**
 * @param {object} props
 * @param {string[]} props.columns a name that starts with `#` is right-aligned, and one with `~` wraps
 * @param {Children[][]} props.rows
 * @param {string} [props.empty] shown without rows
 */
export function Table({columns, rows, empty}) {
  if (!rows.length) return html`<${Empty}>${empty}<//>`;
  const styles = columns.map((name) => ({'#': 'number', '~': 'wrap'})[name[0]]);
  return html`
    <div class="scroll" tabindex="0">
      <table>
        <thead>
          <tr>${columns.map((name, i) => html`<th class=${styles[i]}>${styles[i] ? name.slice(1) : name}</th>`)}</tr>
        </thead>
        <tbody>
          ${rows.map((cells) => html`<tr>${cells.map((cell, i) => html`<td class=${styles[i]}>${cell}</td>`)}</tr>`)}
        </tbody>
      </table>
    </div>`;
}

/** Leaves out empty values. @param {{style: 'facts' | 'figures', items: [string, Children][]}} props */
export const Definitions = ({style, items}) => html`
  <dl class=${style}>
    ${items
      .filter(([, value]) => value !== undefined && value !== '')
      .map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;

/** @param {{label: string, isChecked: boolean, onChange: (isChecked: boolean) => void}} props */
export const Checkbox = ({label, isChecked, onChange}) => html`
  <label class="check"><input type="checkbox" checked=${isChecked} onChange=${() => onChange(!isChecked)} />${label}</label>`;

/**
 * @param {object} props
 * @param {string} props.label
 * @param {string} props.value
 * @param {[string, string][]} props.options values with their texts
 * @param {(value: string) => void} props.onChange
 */
export const Select = ({label, value, options, onChange}) => html`
  <select aria-label=${label} value=${value} onChange=${(/** @type {Event} */ event) => onChange(valueOf(event))}>
    ${options.map(([each, text]) => html`<option key=${each} value=${each}>${text}</option>`)}
  </select>`;

/** The value of the form control that caused an event. @param {Event} event */
export const valueOf = (event) => /** @type {HTMLInputElement} */ (event.target).value;
