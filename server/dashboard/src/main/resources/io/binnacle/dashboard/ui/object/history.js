// The retained revisions of an object as a timeline of diffs, the newest first.

import {clock} from '../core/format.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {objectHref, setQuery} from '../core/route.js';
import {Checkbox, Panel, whenLoaded} from '../parts/common.js';
import {FieldChanges} from '../parts/diff.js';
import {keyOf, readHistory} from './subject.js';

/** @import {History, Horizon, Revision} from '../core/types.js' */
/** @import {Subject} from './subject.js' */

/** @param {Subject} subject @param {string | undefined} version the history is read again when this changes */
export const useHistory = (subject, version) => usePoll(keyOf(subject), 0, (signal) => readHistory(subject, signal), version);

/** @param {Horizon} horizon */
export const horizonText = ({revision, time}) =>
  `Retained history ends at revision ${revision}${time ? ` (${clock(time)})` : ''}. Earlier changes are no longer available.`;

/** @param {Revision} revision @param {Subject} subject */
function entry(revision, subject) {
  const {type, time, manager, operation, subresource, isStatusUpdate} = revision;
  const how = [operation === 'Apply' && 'server-side apply', subresource].filter(Boolean).join(', ');
  return html`
    <li key=${revision.revision} class=${isStatusUpdate ? 'minor' : type}>
      <details open=${type !== 'created'}>
        <summary>
          <time title=${time}>${time ? clock(time) : 'Unknown time'}</time>
          <span><b>${type}</b>${manager && html` by <b>${manager}</b>`}${how && ` (${how})`}</span>
          <small>revision ${revision.revision}</small>
          ${!isStatusUpdate && html`<a href=${objectHref(subject.object, 'chain', {from: revision.revision})}>Show what followed</a>`}
        </summary>
        <${FieldChanges} revision=${revision} />
      </details>
    </li>`;
}

/** @param {{subject: Subject, version?: string, query: Record<string, string>}} props */
export function HistoryTimeline({subject, version, query}) {
  const history = useHistory(subject, version);
  const hidesStatus = !!query.hideStatus;
  /** @param {History} loaded */
  const timeline = ({revisions, horizon}) => html`
    <ol class="timeline">
      ${revisions.filter(({isStatusUpdate}) => !(hidesStatus && isStatusUpdate)).reverse().map((revision) => entry(revision, subject))}
      <li class="end">
        ${revisions[0]?.type === 'created'
          ? 'This is the complete history of the object.'
          : `${revisions.length ? '' : 'No recent changes. '}${horizonText(horizon)}`}
      </li>
    </ol>`;
  const tools = html`
    <${Checkbox} label="Hide status updates" isChecked=${hidesStatus} onChange=${(/** @type {boolean} */ is) => setQuery({hideStatus: is})} />`;
  return html`<${Panel} title="History" tools=${tools}>${whenLoaded(history, timeline)}<//>`;
}
