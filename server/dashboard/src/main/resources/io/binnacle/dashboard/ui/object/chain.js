// What a change of an object has set off: the writes to it and its dependents, in order and live.

import {useMemo} from 'preact/hooks';
import {json} from '../core/api.js';
import {counted, shortened} from '../core/format.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {objectHref, setQuery} from '../core/route.js';
import {Badge, Empty, ObjectLink, Panel, Select, whenLoaded} from '../parts/common.js';
import {FieldChanges} from '../parts/diff.js';
import {ActorName, Description, Evidence, StatusFilter, elapsed, lostStartText, moment, useHistory} from './changes.js';
import {apiPath, diffQuery} from './subject.js';

/** @import {Chain as Steps, Revision, Step} from '../core/types.js' */
/** @import {Subject} from './subject.js' */

const MAX_DEPTH = 4;
const MAX_OPTION_LENGTH = 70;
const INTERACTIVE_CLIENT = /^(kubectl|helm|binnacle-dashboard)/;

/** A step that comes this long after the one before is set apart. */
const PAUSE_SECONDS = 60;

/** Not a number if a time is unknown. @param {Step | undefined} earlier @param {Step} later */
const secondsBetween = (earlier, later) => (Date.parse(later.change.time ?? '') - Date.parse(earlier?.change.time ?? '')) / 1000;

/** @param {Step} step */
const isCause = ({depth, change}) => depth === 0 && change.isCause;

/** The time since the cause; without a cause, the time of day. @param {Step} step @param {Step | undefined} cause */
function timeText(step, cause) {
  const seconds = secondsBetween(cause, step);
  if (step !== cause && seconds >= 0) return `+${seconds ? elapsed(seconds) : '0 ms'}`;
  return step.change.time ? moment(step.change.time) : '';
}

/** @param {Step} step @param {Step | undefined} previous @param {Step | undefined} cause */
function stepItem(step, previous, cause) {
  const {change, object, depth} = step;
  const pause = secondsBetween(previous, step);
  const health = change.type === 'deleted' ? undefined : object.health;
  const row = html`
    <time title=${change.time}>${timeText(step, cause)}</time>
    <${ActorName} actor=${change.actor} />
    <span class="deed" data-depth=${Math.min(depth, MAX_DEPTH)}>
      <span class="subject">${object.kind} <${ObjectLink} object=${object} /></span>${' '}
      <${Description} change=${change} />
    </span>
    ${health?.reason && html`<${Badge} level=${health.level}>${health.reason}<//>`}`;
  return html`
    <li key="${change.revision}/${object.resource}/${object.name}" class=${isCause(step) ? 'cause' : null}>
      ${pause >= PAUSE_SECONDS && html`<p class="pause">${elapsed(pause)} later</p>`}
      ${change.changes.length || change.actor?.evidence
        ? html`
          <details>
            <summary class="step">${row}</summary>
            <${Evidence} actor=${change.actor} />
            <${FieldChanges} revision=${change} />
          </details>`
        : html`<div class="step">${row}</div>`}
    </li>`;
}

/** @param {Steps} chain */
function missingStart({steps, lostStart}) {
  if (!lostStart) return steps.length > 0 && html`<p class="notice">These steps continue an earlier chain.</p>`;
  if (!steps.length) return html`<p class="notice">${lostStartText(lostStart)}</p>`;
  return html`
    <p class="notice warning"><b>The start of this chain is lost.</b> ${lostStartText(lostStart)} The steps below are later writes.</p>`;
}

/** @param {Steps} chain @param {Subject} subject @param {number} from @param {boolean} hideStatus */
function stepList(chain, subject, from, hideStatus) {
  const {steps, next} = chain;
  const cause = steps.slice(0, 1).find((step) => step.change.revision === from && isCause(step));
  const shown = steps.filter(({change}) => !(hideStatus && change.isStatusUpdate));
  return html`
    ${!cause && missingStart(chain)}
    <ol class="chain">${shown.map((step, index) => stepItem(step, shown[index - 1], cause))}</ol>
    <${Empty}>
      ${next
        ? html`This page ends after ${counted(steps.length, 'step')}. <a href=${objectHref(subject.object, 'chain', {from: next, hideStatus})}>Show later steps</a>`
        : steps.length ? 'Waiting for further steps…' : 'No recent change. Change the object to see what follows.'}
    <//>`;
}

/** @param {{subject: Subject, from: number, hideStatus: boolean}} props */
function StepList({subject, from, hideStatus}) {
  const query = {from, ...diffQuery(subject)};
  /** @param {AbortSignal} signal @param {Steps | undefined} known @returns {Promise<Steps>} */
  async function read(signal, known) {
    // A full chain does not change.
    if (known?.next) return known;
    const chain = await json(apiPath('chain', subject, {...query, known: known?.version}), {signal});
    return known && chain.version === known.version ? known : chain;
  }
  const chain = usePoll(apiPath('chain', subject, query), 0.5, read);
  const list = useMemo(() => chain.data && stepList(chain.data, subject, from, hideStatus), [chain.data, hideStatus]);
  return whenLoaded(chain, () => list);
}

/**
 * Whether a write looks like a controller's response to the change that has started the chain, such as an annotation
 * or a default. The API does not record that.
 * @param {Revision} write @param {Revision} start
 */
function isResponse({type, actor, time, changes, omittedChanges}, start) {
  if (type !== 'modified' || actor?.name === start.actor?.name) return false;
  const isSoon = Date.parse(time ?? '') - Date.parse(start.time ?? '') < PAUSE_SECONDS * 1000;
  const isOnlyMetadata = !omittedChanges && changes.every(({path}) => /^metadata\.(?!deletion)/.test(path));
  return INTERACTIVE_CLIENT.test(actor?.name ?? '') ? isSoon && isOnlyMetadata : isSoon || isOnlyMetadata;
}

/** @param {Revision[]} causes the newest first */
const latestStart = (causes) => causes.reduceRight((start, write) => (isResponse(write, start) ? start : write));

/** @param {Revision} cause */
function optionText({revision, time, description, actor}) {
  const text = shortened(description, MAX_OPTION_LENGTH);
  return `${time ? moment(time) : `Revision ${revision}`}: ${text}${actor ? ` (${actor.name})` : ''}`;
}

/** @param {{subject: Subject, version?: string, query: Record<string, string>}} props */
export function Chain({subject, version, query}) {
  const {from = ''} = query;
  const history = useHistory(subject, version);
  const causes = (history.data?.revisions ?? []).filter((revision) => revision.isCause).reverse();
  const options = new Map([['', 'Follow the latest change']]);
  for (const cause of causes) options.set(String(cause.revision), optionText(cause));
  if (!options.has(from)) options.set(from, `From revision ${from}`);
  const tools = html`
    <${StatusFilter} query=${query} />
    <span class="chain-start">
      <${Select} label="Start" value=${from} options=${[...options]} onChange=${(/** @type {string} */ value) => setQuery({from: value})} />
    </span>`;
  // Without a cause, the chain has all that the store has retained.
  const first = Number(from) || (causes.length ? latestStart(causes).revision : 1);
  return html`
    <${Panel} title="Chain of changes" note="writes to this object and its dependents" tools=${tools}>
      ${whenLoaded(history, () => html`<${StepList} subject=${subject} from=${first} hideStatus=${!!query.hideStatus} />`)}
    <//>`;
}
