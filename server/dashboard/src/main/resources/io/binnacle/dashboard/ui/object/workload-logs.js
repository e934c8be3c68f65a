// The log of one of a workload's Pods.

import {useRef} from 'preact/hooks';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {setQuery} from '../core/route.js';
import {Empty, Select, whenLoaded} from '../parts/common.js';
import {Logs} from './logs.js';
import {usePodReport} from './pods.js';
import {keyOf, readDetails} from './subject.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Children} from '../core/html.js' */
/** @import {Subject} from './subject.js' */

/** @param {{subject: Subject, query: Record<string, string>, podSelect: Children}} props */
function PodLogs({subject, query, podSelect}) {
  const details = usePoll(keyOf(subject), 2, (signal) => readDetails(subject, {resourceVersion: '0'}, signal));
  return whenLoaded(details, (pod) => html`<${Logs} subject=${subject} pod=${pod} query=${query} podSelect=${podSelect} />`);
}

/** @param {{kinds: Map<string, Kind>, subject: Subject, query: Record<string, string>}} props */
export function WorkloadLogs({kinds, subject, query}) {
  const report = usePodReport(subject);
  // The order of the Pods follows their health, and must not replace the log that is being read.
  const shown = useRef('');
  return whenLoaded(report, ({rows, failing}) => {
    const pods = rows.map(({pod}) => pod);
    const pod = [query.pod, shown.current, failing?.pod].map((name) => pods.find((each) => each.name === name)).find(Boolean) ?? pods[0];
    const kind = kinds.get('pods');
    if (!pod || !kind) return html`<${Empty}>No Pods<//>`;
    shown.current = pod.name;
    const podSelect = html`
      <${Select} label="Pod" value=${pod.name} options=${pods.map(({name}) => [name, name])}
        onChange=${(/** @type {string} */ name) => setQuery({pod: name})} />`;
    return html`<${PodLogs} key=${pod.name} subject=${{kind, object: pod, showsSecrets: false}} query=${query} podSelect=${podSelect} />`;
  });
}
