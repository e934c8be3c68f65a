// Any JSON value as a tree. What is folded is not rendered, so an object can have any size and depth.

import {useState} from 'preact/hooks';
import {indentedJson} from '../core/exact-json.js';
import {counted, shortened, whole} from '../core/format.js';
import {html} from '../core/html.js';

/** @import {Children} from '../core/html.js' */

/** The lines that a tree shows before the user opens anything. */
const OPEN_LINES = 600;
const OPEN_LEVELS = 6;
const MAX_ENTRIES = 100;
const MAX_INLINE_LENGTH = 200;
const MAX_TEXT_LENGTH = 20_000;
const PREVIEW_LENGTH = 40;

/** @param {{summary: Children, startsOpen?: boolean, content: () => Children}} props */
function Fold({summary, startsOpen = false, content}) {
  const [isOpen, setOpen] = useState(startsOpen);
  /** @param {{currentTarget: HTMLDetailsElement}} event */
  const onToggle = ({currentTarget}) => setOpen(currentTarget.open);
  return html`<details open=${isOpen} onToggle=${onToggle}><summary>${summary}</summary>${isOpen && content()}</details>`;
}

/** @param {string} text */
function indented(text) {
  try {
    return text.length > MAX_TEXT_LENGTH ? text : indentedJson(text);
  } catch {
    return text;
  }
}

/** @param {string} name */
const label = (name) => html`<span class="quiet">${shortened(name, MAX_INLINE_LENGTH)}:</span>`;

/** A named text, which is folded if it is long, has several lines, or is JSON. @param {{name: string, text: string}} props */
export function TextField({name, text}) {
  const isJson = /^\s*(\{\s*"|\[\s*\{)/.test(text);
  if (!isJson && text.length <= MAX_INLINE_LENGTH && !text.trimEnd().includes('\n')) return html`<div>${label(name)} ${text}</div>`;
  const preview = isJson ? 'JSON' : shortened(text, PREVIEW_LENGTH);
  return html`
    <${Fold} summary=${html`${label(name)} ${preview} <small>${counted(text.length, 'character')}</small>`}
      content=${() => html`<pre tabindex="0">${shortened(isJson ? indented(text) : text, MAX_TEXT_LENGTH)}</pre>`} />`;
}

/** @param {unknown} value @returns {value is object} */
const isComposite = (value) => typeof value === 'object' && value !== null;

/** Returns nothing for a value that needs a tree. @param {unknown} value @returns {string | undefined} */
function asText(value) {
  if (!isComposite(value)) return value === '' ? '""' : String(value);
  if (!Array.isArray(value)) return Object.keys(value).length ? undefined : '{}';
  if (value.length > MAX_ENTRIES || value.some(isComposite)) return undefined;
  const text = value.map(asText).join(', ') || '[]';
  return text.length > MAX_INLINE_LENGTH ? undefined : text;
}

/** @param {{name: string, value: any, lines: number, levels: number}} props */
function Field({name, value, lines, levels}) {
  const text = asText(value);
  if (text !== undefined) return html`<${TextField} name=${name} text=${text} />`;
  const size = Array.isArray(value) ? value.length : Object.keys(value).length;
  const hint = typeof value.name === 'string' ? shortened(value.name, PREVIEW_LENGTH) : counted(size, Array.isArray(value) ? 'item' : 'field');
  const fits = levels > 0 && Math.min(size, MAX_ENTRIES) <= lines;
  return html`
    <${Fold} startsOpen=${fits} summary=${html`${label(name)} <small>${hint}</small>`}
      content=${() => (fits ? html`<${FieldTree} value=${value} lines=${lines} levels=${levels - 1} />` : html`<${FieldTree} value=${value} />`)} />`;
}

/** The fields share the lines that are left. @param {{value: unknown, lines?: number, levels?: number}} props */
export function FieldTree({value, lines = OPEN_LINES, levels = OPEN_LEVELS}) {
  if (!isComposite(value)) return html`<${TextField} name="value" text=${asText(value)} />`;
  const entries = Object.entries(value);
  const shown = entries.slice(0, MAX_ENTRIES);
  const share = (lines - shown.length) / Math.max(1, shown.filter(([, each]) => asText(each) === undefined).length);
  return html`
    <div class="tree">
      ${shown.map(([name, each]) => html`<${Field} key=${name} name=${name} value=${each} lines=${share} levels=${levels} />`)}
      ${entries.length > shown.length && html`<small>${whole(entries.length - shown.length)} more on the YAML tab</small>`}
    </div>`;
}
