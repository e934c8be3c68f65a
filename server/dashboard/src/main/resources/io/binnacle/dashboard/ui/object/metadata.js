// The metadata of an object.

import {findKind} from '../core/discovery.js';
import {age} from '../core/format.js';
import {html} from '../core/html.js';
import {useNow} from '../core/poll.js';
import {listHref} from '../core/route.js';
import {Definitions, ObjectLink, Panel} from '../parts/common.js';
import {FieldTree} from './fields.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {ApiObject} from '../core/types.js' */

const MAX_ITEMS = 100;

/** @param {{kinds: Map<string, Kind>, kind: Kind, object: ApiObject}} props */
export function Metadata({kinds, kind, object: {metadata}}) {
  const now = useNow();
  const {namespace, ownerReferences, labels, annotations, finalizers} = metadata;
  const owners = ownerReferences?.slice(0, MAX_ITEMS).map((owner) => {
    const ownerKind = findKind(kinds, owner);
    const link = {resource: ownerKind?.id, namespace: ownerKind?.namespaced ? namespace : '', name: owner.name};
    return html`<div>${owner.kind} <${ObjectLink} object=${link} /></div>`;
  });
  /** @param {[string, string]} label */
  const chip = ([name, value]) => html`<a class="chip" href=${listHref({resource: kind.id, namespace}, {labels: `${name}=${value}`})}>${name}=${value}</a>`;
  const items = [
    ['Age', age(metadata.creationTimestamp, now)],
    ['Owners', owners],
    ['Labels', labels && Object.entries(labels).slice(0, MAX_ITEMS).map(chip)],
    ['Annotations', annotations && html`<${FieldTree} value=${annotations} />`],
    ['Finalizers', finalizers?.join(', ')],
    ['UID', metadata.uid],
  ];
  return html`<${Panel} title="Metadata"><${Definitions} style="facts" items=${items} /><//>`;
}
