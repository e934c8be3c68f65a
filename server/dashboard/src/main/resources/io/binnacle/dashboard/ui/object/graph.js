// The owners and dependents of an object, from left to right.

import {json} from '../core/api.js';
import {whole} from '../core/format.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {objectHref} from '../core/route.js';
import {Badge, Empty, Panel, whenLoaded} from '../parts/common.js';
import {apiPath} from './subject.js';

/** @import {Loaded} from '../core/poll.js' */
/** @import {Graph as OwnerGraph, Vertex} from '../core/types.js' */
/** @import {Subject} from './subject.js' */

const WIDTH = 240;
const HEIGHT = 52;
const COLUMN_STEP = WIDTH + 56;
const ROW_STEP = HEIGHT + 10;

/** Centers each column. The server's order keeps the dependents of one owner together. @param {Vertex[]} vertices */
function layOut(vertices) {
  const columns = [...Map.groupBy(vertices, ({column}) => column)].sort(([one], [other]) => one - other).map(([, some]) => some);
  const rows = Math.max(...columns.map(({length}) => length));
  const places = new Map(
    columns.flatMap((column, x) =>
      column.map(({id}, y) => [id, {left: x * COLUMN_STEP, top: (y + (rows - column.length) / 2) * ROW_STEP}])),
  );
  return {places, width: (columns.length - 1) * COLUMN_STEP + WIDTH, height: (rows - 1) * ROW_STEP + HEIGHT};
}

/** @param {{left: number, top: number} | undefined} from @param {{left: number, top: number} | undefined} to */
function curve(from, to) {
  if (!from || !to) return null;
  const [x1, y1, x2, y2] = [from.left + WIDTH, from.top + HEIGHT / 2, to.left, to.top + HEIGHT / 2];
  return html`<path d="M${x1} ${y1}C${(x1 + x2) / 2} ${y1} ${(x1 + x2) / 2} ${y2} ${x2} ${y2}" />`;
}

/** @param {Vertex} vertex @param {{left: number, top: number} | undefined} place */
function box({id, column, object, omittedDependents}, place) {
  const {level = 'unknown', reason = 'missing or forbidden'} = object.health ?? {};
  const style = {left: `${place?.left}px`, top: `${place?.top}px`, width: `${WIDTH}px`, height: `${HEIGHT}px`};
  return html`
    <a key=${id} class="vertex" data-level=${level} style=${style} href=${object.resource ? objectHref(object, 'graph') : null}
      title=${object.health?.message} aria-current=${column === 0 ? 'true' : null}>
      <small>${object.kind}${reason && html`<${Badge} level=${level}>${reason}<//>`}</small>
      <span>${object.name}</span>
      ${omittedDependents ? html`<i title="Dependents that are not shown">+${whole(omittedDependents)}</i>` : ''}
    </a>`;
}

/** @param {OwnerGraph} graph */
function drawing({vertices, edges}) {
  if (vertices.length === 1) return html`<${Empty}>No owners or dependents<//>`;
  const {places, width, height} = layOut(vertices);
  return html`
    <div class="scroll">
      <div class="graph" style=${{width: `${width}px`, height: `${height}px`}}>
        <svg width=${width} height=${height} aria-hidden="true">${edges.map(({from, to}) => curve(places.get(from), places.get(to)))}</svg>
        ${vertices.toSorted((one, other) => one.column - other.column).map((vertex) => box(vertex, places.get(vertex.id)))}
      </div>
    </div>`;
}

/** @param {{subject: Subject}} props */
export function Graph({subject}) {
  const path = apiPath('graph', subject);
  /** @type {Loaded<OwnerGraph>} */
  const graph = usePoll(path, 1, (signal) => json(path, {signal}));
  return html`<${Panel} title="Owners and dependents">${whenLoaded(graph, drawing)}<//>`;
}
