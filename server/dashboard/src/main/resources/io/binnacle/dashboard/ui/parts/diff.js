// Diffs of fields and of texts.

import {structuredPatch} from 'diff/libesm/patch/create.js';
import {counted} from '../core/format.js';
import {html} from '../core/html.js';
import {Empty} from './common.js';

/** @import {FieldChange, Revision} from '../core/types.js' */

const SHORT_VALUE = 48;

/** @param {FieldChange} change */
const isShort = ({before = '', after = ''}) =>
  [before, after].every((value) => value.length <= SHORT_VALUE && !value.includes('\n'));

/** @param {string} text a line that starts with `+`, `-`, a space, or `@` for a note */
const line = (text) => {
  if (text[0] === '@') return html`<span class="skipped">… ${text.slice(1)}</span>`;
  const Tag = {'+': 'ins', '-': 'del'}[text[0]] ?? 'span';
  return html`<${Tag}>${text[0]} ${text.slice(1)}<//>`;
};

/** @param {string} sign @param {string} [value] */
const lines = (sign, value) => value?.split('\n').map((text) => line(sign + text));

/** @param {FieldChange} change */
function fieldChange(change) {
  const {path, before, after, diff} = change;
  if (diff || !isShort(change)) {
    return html`<li><span class="path">${path}</span><pre class="diff">${diff?.map(line) ?? [lines('-', before), lines('+', after)]}</pre></li>`;
  }
  return html`
    <li>
      <span class="path">${path}</span>
      ${before !== undefined && html`<del>${before}</del>`}
      ${before !== undefined && after !== undefined && html`<span class="arrow">→</span>`}
      ${after !== undefined && html`<ins>${after}</ins>`}
    </li>`;
}

/** @param {{revision: Revision}} props */
export const FieldChanges = ({revision: {changes, omittedChanges}}) => html`
  <ul class="changes">
    ${changes.map(fieldChange)}
    ${omittedChanges > 0 && html`<li class="quiet">and ${counted(omittedChanges, 'more field')}</li>`}
  </ul>`;

/** @param {{before: string, after: string}} props */
export function TextDiff({before, after}) {
  const {hunks} = structuredPatch('', '', before, after, '', '', {context: 3});
  if (!hunks.length) return html`<${Empty}>No changes<//>`;
  return hunks.map((hunk) => html`<pre class="diff">${hunk.lines.map(line)}</pre>`);
}
