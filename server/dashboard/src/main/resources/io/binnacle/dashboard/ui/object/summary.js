// The main facts of an object, its containers and its conditions.

import {findKind} from '../core/discovery.js';
import {age, textOf} from '../core/format.js';
import {html} from '../core/html.js';
import {useNow} from '../core/poll.js';
import {href} from '../core/route.js';
import {Badge, Definitions, ObjectLink, Panel, Table} from '../parts/common.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {ApiObject, Details} from '../core/types.js' */

const MAX_CHARACTERS = 300;
const MAX_FACTS = 12;

/** Conditions that report a problem when they are true. */
const NEGATIVE_CONDITION = /Pressure|Unavailable|Fail|Degraded|Stalled|Disruption|Remaining/;

/** @param {string} text */
const shortened = (text) => (text.length > MAX_CHARACTERS ? `${text.slice(0, MAX_CHARACTERS)}…` : text);

/** The fields that are neither lists nor objects, which any kind can show. @param {unknown} fields */
const scalars = (fields) =>
  Object.entries(typeof fields === 'object' ? (fields ?? {}) : {})
    .filter(([, value]) => typeof value !== 'object')
    .slice(0, MAX_FACTS)
    .map(([name, value]) => [name, shortened(String(value))]);

/** @param {Map<string, Kind>} kinds @param {Kind} kind @param {ApiObject} object @param {number} now */
function metadataFacts(kinds, kind, {metadata, spec}, now) {
  const {namespace, ownerReferences, labels, annotations, finalizers} = metadata;
  const owners = ownerReferences?.map((owner) => {
    const ownerKind = findKind(kinds, owner);
    const link = {resource: ownerKind?.id, namespace: ownerKind?.namespaced ? namespace : '', name: owner.name};
    return html`<div>${owner.kind} <${ObjectLink} object=${link} /></div>`;
  });
  /** @param {[string, string]} label */
  const chip = ([name, value]) => html`<a class="chip" href=${href(['browse', kind.id], {labels: `${name}=${value}`})}>${name}=${value}</a>`;
  /** @param {[string, string]} annotation */
  const note = ([name, value]) => html`<div><span class="quiet">${name}:</span> ${shortened(value)}</div>`;
  return [
    ['Age', age(metadata.creationTimestamp, now)],
    ['Owners', owners],
    ['Node', kind.id === 'pods' && spec.nodeName ? html`<${ObjectLink} object=${{resource: 'nodes', name: spec.nodeName}} />` : ''],
    ['Labels', labels && Object.entries(labels).map(chip)],
    ['Annotations', annotations && Object.entries(annotations).map(note)],
    ['Finalizers', finalizers?.join(', ')],
    ['Deletion', metadata.deletionTimestamp],
    ['UID', metadata.uid],
  ];
}

/** @param {any} state of a container @param {boolean} isReady */
function containerState({running, waiting, terminated} = {}, isReady) {
  if (terminated) {
    const {reason = 'Terminated', exitCode} = terminated;
    return html`<${Badge} level=${exitCode ? 'error' : 'ok'}>${reason}, exit code ${exitCode}<//>`;
  }
  if (waiting) return html`<${Badge} level=${/Creating|Initializing/.test(waiting.reason) ? 'warning' : 'error'}>${waiting.reason}<//>`;
  return running && html`<${Badge} level=${isReady ? 'ok' : 'warning'}>${isReady ? 'Running' : 'Running, not ready'}<//>`;
}

/** @param {ApiObject} pod */
function containers({spec, status}) {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const rows = [...(spec.initContainers ?? []), ...spec.containers].map(({name, image, resources}) => {
    const {state, lastState, ready, restartCount} = statuses.find((each) => each.name === name) ?? {};
    const requests = Object.entries(resources?.requests ?? {}).map((request) => request.join(' '));
    return [name, image, containerState(state, ready), containerState(lastState, false), restartCount, requests.join(', ')];
  });
  return html`<${Panel} title="Containers"><${Table} columns=${['Name', 'Image', 'State', 'Last state', '#Restarts', 'Requests']} rows=${rows} /><//>`;
}

/** @param {any[]} all @param {number} now */
function conditions(all, now) {
  const rows = all.filter(Boolean).map(({type, status, reason, message, lastTransitionTime}) => {
    // A custom resource can have any value here.
    const [name, value, why, text, since] = [type, status, reason, message, lastTransitionTime].map(textOf);
    const isGood = value === (NEGATIVE_CONDITION.test(name) ? 'False' : 'True');
    return [name, html`<${Badge} level=${isGood ? 'ok' : 'warning'}>${value}<//>`, why, age(since, now), text];
  });
  return html`<${Panel} title="Conditions"><${Table} columns=${['Type', 'Status', 'Reason', 'Since', '~Message']} rows=${rows} empty="No conditions" /><//>`;
}

/** The values of a Secret are in base64, unless they are hidden or binary. @param {string} value */
function decoded(value) {
  try {
    return new TextDecoder('utf-8', {fatal: true}).decode(Uint8Array.from(atob(value), (each) => each.charCodeAt(0)));
  } catch {
    return value;
  }
}

/** @param {Record<string, string>} data @param {boolean} isSecret */
function dataPanel(data, isSecret) {
  const items = Object.entries(data).map(([name, value]) => [name, html`<pre>${isSecret ? decoded(value) : value}</pre>`]);
  return html`<${Panel} title="Data"><${Definitions} style="facts" items=${items} /><//>`;
}

/** @param {{kinds: Map<string, Kind>, kind: Kind, details: Details}} props */
export function Summary({kinds, kind, details: {object}}) {
  const now = useNow();
  const parts = Object.entries({Spec: scalars(object.spec), Status: scalars(object.status)}).filter(([, items]) => items.length);
  return html`
    ${kind.id === 'pods' && containers(object)}
    ${Array.isArray(object.status?.conditions) && conditions(object.status.conditions, now)}
    ${['secrets', 'configmaps'].includes(kind.id) && object.data && dataPanel(object.data, kind.id === 'secrets')}
    <div class="columns">
      <${Panel} title="Metadata"><${Definitions} style="facts" items=${metadataFacts(kinds, kind, object, now)} /><//>
      ${parts.map(([title, items]) => html`<${Panel} title=${title}><${Definitions} style="facts" items=${items} /><//>`)}
    </div>`;
}
