// A three-way merge of texts, by lines.

import {diffArrays} from 'diff/libesm/diff/array.js';

/** @typedef {{from: number, to: number, lines: string[], isMine: boolean}} Replacement of the original's lines before `to` */

const MARKERS = ['<<<<<<< your version', '=======', '>>>>>>> the latest version'];

/** Returns the number of the line that starts the first unresolved conflict, or 0. @param {string} text */
export const conflictLine = (text) => text.split('\n').findIndex((line) => line === MARKERS[0] || line === MARKERS[2]) + 1;

/** @param {string[]} original @param {string} text @param {boolean} isMine */
function replacements(original, text, isMine) {
  /** @type {Replacement[]} */
  const found = [];
  let position = 0;
  for (const {added, removed, value} of diffArrays(original, text.split('\n'))) {
    const to = position + (added ? 0 : value.length);
    if (added || removed) {
      const {from = position, lines = []} = (found.at(-1)?.to === position && found.pop()) || {};
      found.push({from, to, lines: added ? lines.concat(value) : lines, isMine});
    }
    position = to;
  }
  return found;
}

/** Groups the replacements that overlap, or insert at the same place. @param {Replacement[]} all */
function overlapping(all) {
  /** @type {{from: number, to: number, parts: Replacement[]}[]} */
  const groups = [];
  for (const part of all.toSorted((one, other) => one.from - other.from || one.to - other.to)) {
    const last = groups.at(-1);
    if (last && (part.from < last.to || part.to === last.from)) {
      last.to = Math.max(last.to, part.to);
      last.parts.push(part);
    } else {
      groups.push({from: part.from, to: part.to, parts: [part]});
    }
  }
  return groups;
}

/** @param {string[]} original @param {{from: number, to: number}} range @param {{from: number, to: number, lines: string[]}[]} parts */
const replaced = (original, {from, to}, parts) => [
  ...parts.flatMap((part, index) => [...original.slice(parts[index - 1]?.to ?? from, part.from), ...part.lines]),
  ...original.slice(parts.at(-1)?.to ?? from, to),
];

/**
 * Where both sides have changed the same lines, the result has both versions between git's markers.
 * @param {string[]} original the lines that both sides have started from
 * @param {string} mine
 * @param {string} theirs
 * @param {(index: number) => boolean} isMinor whether their change of this line gives way to mine
 */
export function merge(original, mine, theirs, isMinor) {
  const resolved = overlapping([...replacements(original, mine, true), ...replacements(original, theirs, false)]).map((group) => {
    const [myParts, theirParts] = [true, false].map((side) => group.parts.filter(({isMine}) => isMine === side));
    const [my, their] = [myParts, theirParts].map((parts) => replaced(original, group, parts));
    if (!myParts.length) return {...group, lines: their};
    const givesWay = theirParts.every(({from, to}) => isMinor(from) && isMinor(Math.max(from, to - 1)));
    return {...group, lines: givesWay || my.join('\n') === their.join('\n') ? my : [MARKERS[0], ...my, MARKERS[1], ...their, MARKERS[2]]};
  });
  return replaced(original, {from: 0, to: original.length}, resolved).join('\n');
}
