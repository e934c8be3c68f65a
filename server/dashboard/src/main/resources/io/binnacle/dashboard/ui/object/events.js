// The Events of an object, the newest first.

import {age} from '../core/format.js';
import {html} from '../core/html.js';
import {useLiveTable} from '../core/live-table.js';
import {useNow} from '../core/poll.js';
import {Badge, Panel, Table, whenLoaded} from '../parts/common.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Reference} from '../core/types.js' */

/** @param {string} value of a field selector */
const escaped = (value) => value.replace(/[\\,=]/g, '\\$&');

/** @param {any} event @returns {string} */
const timeOf = (event) =>
  event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp;

/** @param {{kind: Kind, object: Reference}} props `kind` is that of Events */
export function Events({kind, object}) {
  const now = useNow();
  const fieldSelector = `involvedObject.kind=${escaped(object.kind)},involvedObject.name=${escaped(object.name)}`;
  const table = useLiveTable(kind, object.namespace, {fieldSelector, includeObject: 'Object'});
  const rows = table.rows
    .map((row) => row.object)
    .reverse()
    .sort((one, other) => Date.parse(timeOf(other)) - Date.parse(timeOf(one)))
    .map((event) => [
      html`<${Badge} level=${event.type === 'Warning' ? 'warning' : 'unknown'}>${event.reason}<//>`,
      age(timeOf(event), now),
      event.series?.count ?? event.count ?? 1,
      event.source?.component || event.reportingComponent,
      event.message,
    ]);
  return html`
    <${Panel} title="Events" note=${table.hasMore ? `only the first ${rows.length}` : undefined}>
      ${whenLoaded({data: table.columns, error: table.error}, () => html`
        <${Table} columns=${['Reason', 'Last seen', '#Count', 'From', '~Message']} rows=${rows} empty="No Events" />`)}
    <//>`;
}
