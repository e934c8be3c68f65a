// The Events of an object, the newest first.

import {age} from '../core/format.js';
import {html} from '../core/html.js';
import {useLiveTable} from '../core/live-table.js';
import {useNow} from '../core/poll.js';
import {Badge, Panel, whenLoaded} from '../parts/common.js';
import {StackedTable} from './stacked-table.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Loaded} from '../core/poll.js' */
/** @import {Metadata, Reference} from '../core/types.js' */
/** @typedef {Loaded<any[]> & {hasMore: boolean}} ObjectEvents the newest first */

/** @param {string} value of a field selector */
const escaped = (value) => value.replace(/[\\,=]/g, '\\$&');

/** @param {any} event @returns {string} */
const timeOf = (event) =>
  event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp;

/** False for the Events of an earlier object with the same name. @param {any} event @param {Metadata} metadata */
function isAbout(event, {uid, name, annotations, creationTimestamp = ''}) {
  const involved = event.involvedObject.uid;
  if (!involved) return !(Date.parse(event.metadata.creationTimestamp) < Date.parse(creationTimestamp));
  // Kubelets use the name as the UID of their Node, and another UID for a static Pod than its mirror has.
  return [uid, name, annotations?.['kubernetes.io/config.mirror']].includes(involved);
}

/**
 * @param {Map<string, Kind>} kinds @param {Reference} object
 * @param {Metadata} [metadata] without it, all objects that have had the name are included
 * @returns {ObjectEvents}
 */
export function useEvents(kinds, object, metadata) {
  const fieldSelector = `involvedObject.kind=${escaped(object.kind)},involvedObject.name=${escaped(object.name)}`;
  const table = useLiveTable(/** @type {Kind} */ (kinds.get('events')), object.namespace, {fieldSelector, includeObject: 'Object'});
  const events = table.rows.map((row) => row.object).filter((event) => !metadata || isAbout(event, metadata));
  return {data: table.columns && events, error: table.error, hasMore: table.hasMore};
}

/** @param {{events: ObjectEvents}} props */
export function EventTable({events}) {
  const now = useNow();
  /** @param {any} event */
  const cells = (event) => [
    event.type === 'Warning'
      ? html`<span class="unseen">Warning: </span><b><${Badge} level="warning">${event.reason}<//></b>`
      : html`<${Badge} level="unknown">${event.reason}<//>`,
    age(timeOf(event), now),
    event.series?.count ?? event.count ?? 1,
    event.source?.component || event.reportingComponent,
    event.message,
  ];
  return html`
    <${Panel} title="Events" note=${events.hasMore ? `only the newest ${events.data?.length}` : undefined}>
      ${whenLoaded(events, (all) => html`
        <${StackedTable} columns=${['Reason', 'Last seen', '#Count', 'From', '~Message']} labeled=${['Last seen', 'Count', 'From']}
          rows=${all.map(cells)} empty="No Events" />`)}
    <//>`;
}

/** @param {{kinds: Map<string, Kind>, object: Reference, metadata?: Metadata}} props */
export const Events = ({kinds, object, metadata}) => html`<${EventTable} events=${useEvents(kinds, object, metadata)} />`;
