// What the palette offers for a text: views, kinds and objects, the best match first.

import {namesOf, pluralName} from '../core/discovery.js';
import {href, objectHref} from '../core/route.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Health, Reference} from '../core/types.js' */
/** @typedef {{href: string, name: string, note: string, rank: number, health?: Health}} Option */

/** The ranks. "View" includes the list of a kind. */
export const EXACT_VIEW = 0;
const EXACT_OBJECT = 1;
const START_OF_VIEW = 2;
const OTHER_OBJECT = 3;
const PART_OF_VIEW = 4;
const NO_MATCH = 5;

/** More would push the objects out of sight. */
const MAX_VIEWS = 5;

/** @param {string[]} names in lowercase @param {string} wanted */
function rankOfView(names, wanted) {
  if (names.includes(wanted)) return EXACT_VIEW;
  if (names.some((name) => name.startsWith(wanted))) return START_OF_VIEW;
  return names.some((name) => name.includes(wanted)) ? PART_OF_VIEW : NO_MATCH;
}

/** @param {Kind} kind @param {string} wanted @returns {Option} */
const kindOption = (kind, wanted) => ({
  href: href(['browse', kind.id]),
  name: pluralName(kind),
  note: kind.group ? `List, ${kind.group}` : 'List',
  rank: rankOfView(namesOf(kind).map((name) => (wanted.includes('.') ? `${name}.${kind.group}` : name)), wanted),
});

/** @param {Reference} object @param {string} wanted @returns {Option} */
const objectOption = (object, wanted) => ({
  href: objectHref(object),
  name: object.name,
  note: object.namespace ? `${object.kind} in ${object.namespace}` : object.kind,
  rank: object.name.toLowerCase() === wanted ? EXACT_OBJECT : OTHER_OBJECT,
  health: object.health,
});

/** @param {Option} one @param {Option} other */
const byRank = (one, other) => one.rank - other.rank;

/**
 * @param {string} wanted in lowercase
 * @param {string[][]} views the ID and the name of each
 * @param {Kind[]} kinds
 * @param {Reference[]} objects what the server has found, the best first
 * @returns {Option[]}
 */
export function optionsFor(wanted, views, kinds, objects) {
  const viewOptions = views.map(([id, name]) => ({href: href([id]), name, note: 'View', rank: rankOfView([id], wanted)}));
  if (!wanted) return viewOptions;
  const shortestFirst = kinds.toSorted((one, other) => one.plural.length - other.plural.length);
  const bestViews = [...viewOptions, ...shortestFirst.map((kind) => kindOption(kind, wanted))]
    .filter(({rank}) => rank !== NO_MATCH)
    .sort(byRank)
    .slice(0, MAX_VIEWS);
  return [...bestViews, ...objects.map((object) => objectOption(object, wanted))].sort(byRank);
}
