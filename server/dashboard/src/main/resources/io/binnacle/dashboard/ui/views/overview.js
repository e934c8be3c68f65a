// What is wrong, and why.

import {FORBIDDEN} from '../core/api.js';
import {findKind} from '../core/discovery.js';
import {counted, whole} from '../core/format.js';
import {html} from '../core/html.js';
import {href} from '../core/route.js';
import {Badge, ObjectLink, Panel, whenLoaded} from '../parts/common.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Loaded} from '../core/poll.js' */
/** @import {Diagnosis, Finding, Problems, Reference, Section} from '../core/types.js' */

/** @type {[keyof Problems, string][]} */
const SECTIONS = [
  ['nodes', 'Nodes'],
  ['pods', 'Pods'],
  ['workloads', 'Workloads'],
  ['deletions', 'Stuck deletions'],
  ['api_services', 'APIServices'],
  ['other', 'Other objects'],
];

/** @type {Record<string, string>} */
const LEVELS = {critical: 'error', warning: 'warning', info: 'unknown'};

/** @param {Section} section */
const problemCount = (section) => section.errors + section.warnings;

/** @param {{title: string, resource: string, section: Section}} props */
function Tile({title, resource, section}) {
  const healthy = section.objects - problemCount(section);
  const isHidden = section.forbidden.length > 0 && section.objects === 0;
  const parts = Object.entries({ok: healthy, warning: section.warnings, error: section.errors});
  return html`
    <a class="tile" href=${href(['browse', resource])}>
      <span>${title}</span>
      ${isHidden ? html`<span class="quiet">No access</span>` : html`<span><b>${whole(healthy)}</b> of ${whole(section.objects)} healthy</span>`}
      <span class="bar">${parts.map(([level, count]) => count > 0 && html`<i class=${level} style=${{flexGrow: count}}></i>`)}</span>
    </a>`;
}

/** @param {Reference} object */
const problem = (object) => html`
  <li key="${object.resource}/${object.namespace}/${object.name}">
    <${Badge} level=${object.health?.level}>${object.health?.reason}<//>
    <span><${ObjectLink} object=${object} /><small>${object.kind}${object.namespace && ` in ${object.namespace}`}</small></span>
    <span>${object.health?.message}${object.health?.restarts ? html`<small>${counted(object.health.restarts, 'restart')}</small>` : ''}</span>
  </li>`;

/** @param {string} title @param {Section} section */
function problemList(title, section) {
  const count = problemCount(section);
  const note = count > section.items.length ? `${section.items.length} of ${whole(count)}` : whole(count);
  return count > 0 && html`<${Panel} key=${title} title=${title} note=${note}><ul class="problems">${section.items.map(problem)}</ul><//>`;
}

/** @param {Finding} finding @param {Map<string, Kind> | undefined} kinds */
function findingItem({check, severity, message, remedy, server, object}, kinds) {
  const resource = object && kinds && findKind(kinds, object)?.id;
  return html`
    <li>
      <${Badge} level=${LEVELS[severity]}>${check}<//>
      <span>
        ${object && resource
          ? html`<${ObjectLink} object=${{resource, name: object.name}} /><small>${object.kind}</small>`
          : html`<a href=${href(['cluster'])}>${server ? `Server ${server}` : 'Cluster'}</a>`}
      </span>
      <span>${message}<small>Remedy: ${remedy}</small></span>
    </li>`;
}

/** @param {Problems} problems @param {boolean} hasFindings */
function verdict(problems, hasFindings) {
  const sections = Object.values(problems);
  const forbidden = sections.flatMap((section) => section.forbidden);
  const isFine = !hasFindings && !problems.pods.forbidden.length && !sections.some(problemCount);
  return html`
    ${isFine && html`<p class="all-clear"><${Badge} level="ok">No problems found<//></p>`}
    ${forbidden.length > 0 && html`<p class="quiet">Not checked, because you may not list them here: ${forbidden.join(', ')}.</p>`}`;
}

/** @param {{problems: Loaded<Problems>, diagnosis: Loaded<Diagnosis>, findings: Finding[], kinds?: Map<string, Kind>}} props */
export function Overview({problems, diagnosis, findings, kinds}) {
  const urgent = findings.filter(({severity}) => severity !== 'info');
  const advice = findings.filter(({severity}) => severity === 'info');
  /** @param {Finding[]} some */
  const list = (some) => html`<ul class="problems">${some.map((finding) => findingItem(finding, kinds))}</ul>`;
  return html`
    <h1 class="unseen">Overview</h1>
    ${whenLoaded(problems, (data) => html`
      <div class="tiles">
        <${Tile} title="Pods" resource="pods" section=${data.pods} />
        <${Tile} title="Workloads" resource="deployments.apps" section=${data.workloads} />
        <${Tile} title="Nodes" resource="nodes" section=${data.nodes} />
      </div>`)}
    ${urgent.length > 0 && html`<${Panel} title="Control plane and webhooks" note=${urgent.length}>${list(urgent)}<//>`}
    ${problems.data && whenLoaded({data: problems.data}, (data) => html`
      ${SECTIONS.map(([id, title]) => problemList(title, data[id]))}
      ${!problems.error && verdict(data, urgent.length > 0)}`)}
    ${diagnosis.error && !problems.error && html`
      <p class="quiet">
        The control plane and webhooks are not checked: ${diagnosis.error.status === FORBIDDEN
          ? 'you may not get /binnacle/doctor' : diagnosis.error.message}.
      </p>`}
    ${advice.length > 0 && html`<details class="panel"><summary>Advice from binnacle doctor (${advice.length})</summary>${list(advice)}</details>`}`;
}
