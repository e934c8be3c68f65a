// The YAML of an object. The server writes it, so large numbers and quoting stay exact.

import {html} from '../core/html.js';

/** Only for coloring: a line in a block of text that looks like a key is colored too. */
const KEY = /^( *(?:- )*)([\w./-]+:)( .*|)$/;
const MAX_COLORED_LINES = 5000;

/** @param {string} line */
function colored(line) {
  const [, indent, key, value] = KEY.exec(line) ?? [];
  return key ? [indent, html`<span class="key">${key}</span>`, `${value}\n`] : `${line}\n`;
}

/** @param {{text: string}} props */
export function Yaml({text}) {
  const lines = text.trimEnd().split('\n');
  return html`<pre class="panel code" tabindex="0" aria-label="YAML">${lines.length > MAX_COLORED_LINES ? text : lines.map(colored)}</pre>`;
}
