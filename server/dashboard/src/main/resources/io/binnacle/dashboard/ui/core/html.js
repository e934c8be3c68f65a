// Templates become Preact elements, never markup, so text from objects stays text.

import htm from 'htm';
import {h} from 'preact';

export const html = htm.bind(h);

/** @typedef {import('preact').ComponentChildren} Children */
