// The first tab of an object: what matters for its kind, and then what every object has.

import {html} from '../core/html.js';
import {Panel} from '../parts/common.js';
import {ClaimSummary} from '../summary/claim.js';
import {DataSummary} from '../summary/data.js';
import {NodeSummary} from '../summary/node.js';
import {OtherSummary} from '../summary/other.js';
import {PodSummary} from '../summary/pod.js';
import {ServiceSummary} from '../summary/service.js';
import {WebhooksSummary} from '../summary/webhooks.js';
import {WorkloadSummary} from '../summary/workload.js';
import {Conditions} from './conditions.js';
import {Deletion} from './deletion.js';
import {EventTable, useEvents} from './events.js';
import {FieldTree} from './fields.js';
import {Metadata} from './metadata.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Children} from '../core/html.js' */
/** @import {ApiObject, Details, Health} from '../core/types.js' */
/** @import {ObjectEvents} from './events.js' */
/** @import {Subject} from './subject.js' */
/** @typedef {{kinds: Map<string, Kind>, subject: Subject, object: ApiObject, health?: Health, events: ObjectEvents}} SummaryProps */

/** Only for built-in kinds, whose fields the server has validated. */
const SUMMARIES = new Map(/** @type {[string, (props: SummaryProps) => Children][]} */ ([
  ['pods', PodSummary],
  ['deployments.apps', WorkloadSummary],
  ['replicasets.apps', WorkloadSummary],
  ['statefulsets.apps', WorkloadSummary],
  ['daemonsets.apps', WorkloadSummary],
  ['replicationcontrollers', WorkloadSummary],
  ['jobs.batch', WorkloadSummary],
  ['cronjobs.batch', WorkloadSummary],
  ['services', ServiceSummary],
  ['nodes', NodeSummary],
  ['persistentvolumeclaims', ClaimSummary],
  ['configmaps', DataSummary],
  ['secrets', DataSummary],
  ['mutatingwebhookconfigurations.admissionregistration.k8s.io', WebhooksSummary],
  ['validatingwebhookconfigurations.admissionregistration.k8s.io', WebhooksSummary],
]));

/** Whether the objects of a kind own Pods. @param {Kind} kind */
export const isWorkload = (kind) => SUMMARIES.get(kind.id) === WorkloadSummary;

/** @param {object} fields @param {string[]} names */
const without = (fields, names) => Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));

/** @param {string} title @param {unknown} value */
function fieldPanel(title, value) {
  const isEmpty = value === undefined || value === null || (typeof value === 'object' && !Object.keys(value).length);
  return !isEmpty && html`<${Panel} title=${title}><${FieldTree} value=${value} /><//>`;
}

/** @param {{kinds: Map<string, Kind>, subject: Subject, details: Details}} props */
export function Summary({kinds, subject, details: {object, health}}) {
  const events = useEvents(kinds, subject.object, object.metadata);
  const OfKind = SUMMARIES.get(subject.kind.id) ?? OtherSummary;
  const hasConditions = Array.isArray(object.status?.conditions);
  const shownElsewhere = ['apiVersion', 'kind', 'metadata', 'spec', 'status', ...(OfKind === DataSummary ? ['data'] : [])];
  const fields = html`
    <div class="columns fields">
      ${fieldPanel('Fields', without(object, shownElsewhere))}
      ${fieldPanel('Spec', object.spec)}
      ${fieldPanel('Status', hasConditions ? without(object.status, ['conditions']) : object.status)}
      <${Metadata} kinds=${kinds} kind=${subject.kind} object=${object} />
    </div>`;
  const eventTable = html`<${EventTable} events=${events} />`;
  return html`
    ${object.metadata.deletionTimestamp && html`<${Deletion} kind=${subject.kind} object=${object} />`}
    <${OfKind} kinds=${kinds} subject=${subject} object=${object} health=${health} events=${events} />
    ${hasConditions && html`<${Conditions} conditions=${object.status.conditions} />`}
    ${OfKind === OtherSummary ? [fields, eventTable] : [eventTable, fields]}`;
}
