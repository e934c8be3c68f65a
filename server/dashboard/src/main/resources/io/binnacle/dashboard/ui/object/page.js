// The page of one object: its heading, actions and tabs.

import {useState} from 'preact/hooks';
import {NOT_FOUND} from '../core/api.js';
import {pluralName} from '../core/discovery.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {listHref, objectHref} from '../core/route.js';
import {Badge, Checkbox, Empty, whenLoaded} from '../parts/common.js';
import {Actions} from './actions.js';
import {Chain} from './chain.js';
import {Events} from './events.js';
import {Graph} from './graph.js';
import {HistoryTimeline} from './history.js';
import {Logs} from './logs.js';
import {keyOf, readDetails} from './subject.js';
import {isWorkload, Summary} from './summary.js';
import {WorkloadLogs} from './workload-logs.js';
import {Yaml} from './yaml.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Reference} from '../core/types.js' */

const TABS = {summary: 'Summary', yaml: 'YAML', events: 'Events', logs: 'Logs', graph: 'Graph', history: 'History', chain: 'Chain'};

/** @param {{kinds: Map<string, Kind>, kind: Kind, object: Reference, tab: string, query: Record<string, string>}} props */
export function ObjectPage({kinds, kind, object, tab, query}) {
  const [showsSecrets, setShowsSecrets] = useState(false);
  const [writes, setWrites] = useState(0);
  const subject = {kind, object, showsSecrets};
  // Polling needs only the permission to get the object, and a cached read also works without a quorum.
  const details = usePoll(keyOf(subject), 1, (signal) => readDetails(subject, {resourceVersion: '0'}, signal), writes);
  const isMissing = details.error?.status === NOT_FOUND;
  const current = isMissing ? undefined : details.data;
  const health = current?.health;
  const version = current?.object.metadata.resourceVersion;
  const tabs = Object.entries(TABS).filter(([id]) => id !== 'logs' || kind.id === 'pods' || isWorkload(kind));

  function content() {
    // A link can name any tab, and the fields of another kind can have any shape.
    if (!tabs.some(([id]) => id === tab)) return html`<${Empty}>This tab does not exist.<//>`;
    // Which Events belong to the object depends on its UID.
    const isLoading = !details.data && !details.error;
    if (tab === 'events' && !isLoading) return html`<${Events} kinds=${kinds} object=${object} metadata=${current?.object.metadata} />`;
    if (tab === 'history') return html`<${HistoryTimeline} subject=${subject} version=${version} query=${query} />`;
    if (tab === 'chain') return html`<${Chain} subject=${subject} version=${version} query=${query} />`;
    if (isMissing) return null;
    return whenLoaded(details, (data) => {
      switch (tab) {
        case 'yaml':
          return html`<${Yaml} text=${data.yaml} />`;
        case 'logs':
          if (isWorkload(kind)) return html`<${WorkloadLogs} kinds=${kinds} subject=${subject} query=${query} />`;
          return html`<${Logs} subject=${subject} pod=${data} query=${query} />`;
        case 'graph':
          return html`<${Graph} subject=${subject} />`;
        default:
          return html`<${Summary} kinds=${kinds} subject=${subject} details=${data} />`;
      }
    });
  }

  return html`
    <header class="heading">
      <div>
        <small><a href=${listHref(object)}>${pluralName(kind)}</a>${object.namespace && ` in ${object.namespace}`}</small>
        <h1>${object.name} ${health?.reason && html`<${Badge} level=${health.level}>${health.reason}<//>`}</h1>
      </div>
      ${kind.id === 'secrets' && html`<${Checkbox} label="Show values" isChecked=${showsSecrets} onChange=${setShowsSecrets} />`}
      ${current && html`<${Actions} subject=${subject} current=${current.object} onWritten=${() => setWrites((count) => count + 1)} />`}
    </header>
    ${health?.message && html`<p class="notice ${health.level}">${health.message}</p>`}
    ${isMissing && html`<p class="notice">This ${kind.kind} does not exist. If it was deleted recently, its history is still available.</p>`}
    <nav class="tabs" aria-label="Object">
      ${tabs.map(([id, title]) => html`<a href=${objectHref(object, id)} aria-current=${id === tab ? 'page' : null}>${title}</a>`)}
    </nav>
    ${content()}`;
}
