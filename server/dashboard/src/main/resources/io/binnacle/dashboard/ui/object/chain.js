// What a change of an object has set off: the writes to it and its dependents, in order and live.

import {json} from '../core/api.js';
import {clock, duration} from '../core/format.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {setQuery} from '../core/route.js';
import {Badge, Empty, ObjectLink, Panel, Select, whenLoaded} from '../parts/common.js';
import {FieldChanges, isShort} from '../parts/diff.js';
import {horizonText, useHistory} from './history.js';
import {apiPath} from './subject.js';

/** @import {Loaded} from '../core/poll.js' */
/** @import {Chain as Steps, FieldChange, History, Revision, Step} from '../core/types.js' */
/** @import {Subject} from './subject.js' */

const MAX_BRIEF_CHANGES = 3;
const MAX_DEPTH = 4;

/** Fields that change with nearly every write. */
const ROUTINE = /(Time|At|[gG]eneration|ID)$/;

/** @param {FieldChange} change */
const isScalar = (change) => isShort(change) && !/^- |: /.test(change.after ?? '');

/** The main changes in one line. @param {Revision} revision */
function brief({changes, subresource}) {
  if (subresource === 'binding') return `to ${changes.find(({path}) => path === 'spec.nodeName')?.after}`;
  const main = changes.filter(({path}) => !ROUTINE.test(path));
  const scalars = main.filter(isScalar);
  return (scalars.length ? scalars : main)
    .slice(0, MAX_BRIEF_CHANGES)
    .map((change) => {
      const {path, before, after = 'removed'} = change;
      const name = path.replace(/^(spec|status|metadata)\./, '');
      return isScalar(change) ? `${name} ${before === undefined ? '' : `${before} `}→ ${after}` : name;
    })
    .join(', ');
}

/** @param {Revision} revision */
const verbOf = ({type, subresource}) => (subresource === 'binding' ? 'bound' : type === 'modified' ? 'updated' : type);

/** @param {Step} step @param {number} start in milliseconds */
function stepItem({change, object, depth, owner}, start) {
  const elapsed = (Date.parse(change.time ?? '') - start) / 1000;
  const row = html`
    <time title=${change.time}>${elapsed >= 0 ? `+${duration(elapsed)}` : ''}</time>
    <span class="actor">${change.manager}</span>
    <span class="deed" data-depth=${Math.min(depth, MAX_DEPTH)}>
      <b class=${verbOf(change)}>${verbOf(change)}</b> ${object.kind} <${ObjectLink} object=${object} />
      <small>${change.type === 'created' && owner ? `for ${owner}` : brief(change)}</small>
    </span>
    ${change.type !== 'deleted' && object.health?.reason && html`<${Badge} level=${object.health.level}>${object.health.reason}<//>`}`;
  return html`
    <li key="${change.revision}/${object.resource}/${object.name}">
      ${change.changes.length
        ? html`<details><summary class="step">${row}</summary><${FieldChanges} revision=${change} /></details>`
        : html`<div class="step">${row}</div>`}
    </li>`;
}

/** @param {{subject: Subject, from: number}} props */
function StepList({subject, from}) {
  const path = apiPath('chain', subject, {from});
  /** @type {Loaded<Steps>} */
  const chain = usePoll(path, 0.5, async (signal, previous) => (previous?.isTruncated ? previous : json(path, {signal})));
  return whenLoaded(chain, ({steps, isTruncated, horizon}) => html`
    ${horizon.revision >= from && html`<p class="notice">${horizonText(horizon)}</p>`}
    <ol class="chain">${steps.map((step) => stepItem(step, Date.parse(steps[0].change.time ?? '')))}</ol>
    <${Empty}>
      ${isTruncated
        ? `Only the first ${steps.length} steps are shown.`
        : steps.length ? 'Waiting for further steps…' : 'No recent change. Change the object to see what follows.'}
    <//>`);
}

/** The revisions that can start a chain, the newest first. @param {History | undefined} history */
const causesOf = (history) =>
  (history?.revisions ?? []).filter(({isStatusUpdate, subresource}) => !isStatusUpdate && subresource !== 'binding').reverse();

/** @param {{subject: Subject, version?: string, query: Record<string, string>}} props */
export function Chain({subject, version, query: {from = ''}}) {
  const history = useHistory(subject, version);
  const causes = causesOf(history.data);
  const options = new Map([['', 'Follow the latest change']]);
  if (from) options.set(from, `Revision ${from}`);
  for (const {revision, time, type, manager} of causes) {
    options.set(String(revision), `${time ? clock(time) : revision} ${type}${manager ? ` by ${manager}` : ''}`);
  }
  const tools = html`
    <${Select} label="Start" value=${from} options=${[...options]} onChange=${(/** @type {string} */ value) => setQuery({from: value})} />`;
  return html`
    <${Panel} title="Chain of changes" note="writes to this object and its dependents" tools=${tools}>
      ${whenLoaded(history, ({horizon}) => html`
        <${StepList} subject=${subject} from=${Number(from) || (causes[0]?.revision ?? horizon.revision + 1)} />`)}
    <//>`;
}
