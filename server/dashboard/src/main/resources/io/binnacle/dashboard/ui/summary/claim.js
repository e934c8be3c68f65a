// A PersistentVolumeClaim, and why it is Pending.

import {html} from '../core/html.js';
import {Definitions, ObjectLink, Panel} from '../parts/common.js';

/** @import {SummaryProps} from '../object/summary.js' */

/** Only Events have the reason, and they expire. @param {SummaryProps} props */
function whyPending({object: {spec}, events}) {
  const last = events.data?.[0];
  if (last) return html`<p class="notice ${last.type === 'Warning' ? 'warning' : ''}"><b>${last.reason}.</b> ${last.message}</p>`;
  const awaited = spec.storageClassName ? `a volume of the StorageClass ${spec.storageClassName}` : 'a matching PersistentVolume without a StorageClass';
  return html`<p class="notice">Waiting for ${spec.volumeName ? `the PersistentVolume ${spec.volumeName}` : awaited}.</p>`;
}

/** @param {string} resource @param {string | undefined} name */
const link = (resource, name) => (name ? html`<${ObjectLink} object=${{resource, name}} />` : 'none');

/** @param {SummaryProps} props */
export function ClaimSummary(props) {
  const {spec, status} = props.object;
  const items = [
    ['StorageClass', link('storageclasses.storage.k8s.io', spec.storageClassName)],
    ['Request', spec.resources?.requests?.storage],
    ['Capacity', status?.capacity?.storage],
    ['Access modes', spec.accessModes?.join(', ')],
    ['Volume', link('persistentvolumes', spec.volumeName)],
  ];
  return html`
    ${status?.phase === 'Pending' && whyPending(props)}
    <${Panel} title="Storage"><${Definitions} style="facts" items=${items} /><//>`;
}
