// What is wrong, and why: one row for each cause, worst first.

import {useState} from 'preact/hooks';
import {FORBIDDEN, NOT_FOUND} from '../core/api.js';
import {findKind} from '../core/discovery.js';
import {age, counted, shortened, whole} from '../core/format.js';
import {html} from '../core/html.js';
import {problemCount, sharedFindings} from '../core/problems.js';
import {href, objectHref} from '../core/route.js';
import {Badge, ObjectLink, Panel, whenLoaded} from '../parts/common.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Children} from '../core/html.js' */
/** @import {Loaded} from '../core/poll.js' */
/** @import {SharedFinding} from '../core/problems.js' */
/** @import {Diagnosis, Finding, Problem, Problems, Tally} from '../core/types.js' */

/** @type {Record<string, string>} */
const LEVELS = {critical: 'error', warning: 'warning', info: 'info'};

/** How the errors of webhook calls start. The webhook's page has the whole text. */
const CALL_PREFIX = /^failed to call webhook: (Post "[^"]*": )?/;
const MAX_CAUSE_LENGTH = 160;

/** @type {[keyof Tally, string][]} */
const TALLY_WORDS = [['ok', 'healthy'], ['info', 'other'], ['warning', 'degraded'], ['error', 'failing']];

/** Such as `3 Pods` or `2 NetworkPolicies`. @param {number} count @param {string} kind */
const countedKind = (count, kind) =>
  count === 1 ? `1 ${kind}` : `${whole(count)} ${kind.replace(/([^aeiou])y$/, '$1ie').replace(/(s|x|ch|sh)$/, '$1e')}s`;

/** @param {{title: string, resource: string, tally: Tally, forbidden: string[]}} props */
function Tile({title, resource, tally, forbidden}) {
  const parts = TALLY_WORDS.filter(([level]) => tally[level] > 0);
  return html`
    <a class="tile" href=${href(['browse', resource])}>
      <b>${title}</b>
      <span class="tally">
        ${parts.map(([level, word]) => html`<${Badge} level=${level}>${whole(tally[level])} ${word}<//> `)}
        ${!parts.length && html`<span class="quiet">${forbidden.includes(resource) ? 'No access' : 'None'}</span>`}
      </span>
      <span class="bar">${parts.map(([level]) => html`<i class=${level} style=${{flexGrow: tally[level]}}></i>`)}</span>
    </a>`;
}

/**
 * @param {{level: string, reason: string, object: Children, message: string, note?: Children, extent?: Children,
 *   since?: Children, children?: Children}} props
 */
const Row = ({level, reason, object, message, note, extent, since, children}) => html`
  <li>
    <span class="reason" title=${reason}><${Badge} level=${level}>${reason}<//></span>
    <span class="subject">${object}</span>
    <span class="why"><span title=${message}>${message}</span>${note}</span>
    <span class="extent">${extent}</span>
    <span class="since">${since}</span>
    ${children}
  </li>`;

/** @param {Problem} problem */
function subjectOf({object, objects, namespaces}) {
  const place = namespaces > 1 ? ` in ${counted(namespaces, 'namespace')}` : object.namespace && ` in ${object.namespace}`;
  if (objects === 1) return html`<${ObjectLink} object=${object} /><small>${object.kind}${place}</small>`;
  const list = href(['browse', object.resource], namespaces === 1 && object.namespace ? {namespace: object.namespace} : {});
  return html`<a href=${list}>${countedKind(objects, object.kind)}</a><small>${place}</small>`;
}

/** Links to one of the objects that have the symptom. @param {Problem} problem */
function extentOf({affected, state, restarts}) {
  const details = [state, restarts > 0 && counted(restarts, 'restart')].filter(Boolean);
  return html`
    ${affected && html`
      <a href=${objectHref(affected.example)} title="Open ${affected.example.name}">${countedKind(affected.count, affected.example.kind)}</a>`}
    <small>${details.join(', ')}</small>`;
}

/** If nothing records when a problem began, the age of its object is the limit. @param {Problem} problem */
function ageOf({since, notBefore}) {
  const time = since ?? notBefore;
  return time && html`
    <time datetime=${time} title="${since ? 'Since' : 'Began at an unknown time after'} ${new Date(time).toLocaleString()}">
      ${since ? '' : '≤ '}${age(time, Date.now())}
    </time>`;
}

/** @param {{problem: Problem}} props */
function ProblemRow({problem}) {
  const {level, reason, message, examples, objects} = problem;
  const [isOpen, setOpen] = useState(false);
  const toggle = examples.length > 0 && html`
    <button class="examples" aria-expanded=${isOpen} onClick=${() => setOpen(!isOpen)}>
      ${isOpen ? 'Hide' : 'Show'} ${examples.length < objects ? `${examples.length} examples` : `all ${objects}`}
    </button>`;
  return html`
    <${Row} level=${level} reason=${reason} object=${subjectOf(problem)} message=${message} note=${toggle}
      extent=${extentOf(problem)} since=${ageOf(problem)}>
      ${isOpen && html`<ul>${examples.map(problemRow)}</ul>`}
    <//>`;
}

/** @param {Problem} problem @returns {Children} */
const problemRow = (problem) => html`<${ProblemRow} key=${problem.id} problem=${problem} />`;

/** @param {SharedFinding} finding @param {Map<string, Kind> | undefined} kinds */
function findingRow({check, severity, message, cause, remedy, servers, object}, kinds) {
  const resource = object && kinds && findKind(kinds, object)?.id;
  const subject = object && resource
    ? html`<${ObjectLink} object=${{resource, name: object.name}} /><small>${object.kind}</small>`
    : html`<a href=${href(['cluster'])}>Control plane</a><small>${servers.length > 0 && `on ${servers.join(', ')}`}</small>`;
  // The row already names the object.
  const why = object ? message.replace(` of the ${object.kind} ${object.name}`, '') : message;
  const note = cause ? `Last error: ${shortened(cause.replace(CALL_PREFIX, ''), MAX_CAUSE_LENGTH)}` : `Remedy: ${remedy}`;
  return html`
    <${Row} key="${check} ${message}" level=${LEVELS[severity]} reason=${check === 'webhook' ? 'FailingWebhook' : check}
      object=${subject} message=${why} note=${html`<small title=${cause}>${note}</small>`} />`;
}

/**
 * A finding comes before other problems of its level, because it can cause them.
 * @param {Problems} data @param {Finding[]} findings @param {Map<string, Kind> | undefined} kinds
 */
function problemList(data, findings, kinds) {
  const rows = ['error', 'warning'].flatMap((level) => [
    ...sharedFindings(findings).filter(({severity}) => LEVELS[severity] === level).map((finding) => findingRow(finding, kinds)),
    ...data.problems.filter((problem) => problem.level === level).map(problemRow),
  ]);
  const count = problemCount(data, findings);
  return html`
    <${Panel} title="Problems" note=${data.omitted ? `${rows.length} of ${whole(count)}; select a namespace to see others` : count}>
      <div class="problems">
        <div class="headings" aria-hidden="true">${['Status', 'Object', 'Why', 'Affected', 'Age'].map((text) => html`<span>${text}</span>`)}</div>
        <ul>${rows}</ul>
      </div>
    <//>`;
}

/** @param {Problems} data */
const allClear = ({forbidden, startingPods}) => !forbidden.includes('pods') && html`
  <p class="all-clear">
    <${Badge} level="ok">No problems found<//>
    ${startingPods > 0 && html`<small>${counted(startingPods, 'Pod')} still starting</small>`}
  </p>`;

/**
 * @param {{problems: Loaded<Problems>, diagnosis: Loaded<Diagnosis>, findings: Finding[], kinds?: Map<string, Kind>,
 *   namespace: string}} props
 */
export function Overview({problems, diagnosis, findings, kinds, namespace}) {
  if (problems.error?.status === NOT_FOUND) return html`<p class="notice warning" role="alert">The namespace "${namespace}" does not exist.</p>`;
  const urgent = findings.filter(({severity}) => severity !== 'info');
  const advice = sharedFindings(findings.filter(({severity}) => severity === 'info'));
  /** @param {SharedFinding[]} some */
  const findingList = (some) => html`<div class="problems"><ul>${some.map((finding) => findingRow(finding, kinds))}</ul></div>`;
  return html`
    <h1 class="unseen">Overview</h1>
    ${whenLoaded(problems, (data) => html`
      <div class="tiles">
        <${Tile} title="Pods" resource="pods" tally=${data.pods} forbidden=${data.forbidden} />
        <${Tile} title="Workloads" resource="deployments.apps" tally=${data.workloads} forbidden=${data.forbidden} />
        <${Tile} title="Nodes" resource="nodes" tally=${data.nodes} forbidden=${data.forbidden} />
      </div>
      ${problemCount(data, urgent) > 0 ? problemList(data, urgent, kinds) : !problems.error && allClear(data)}
      ${data.forbidden.length > 0 && html`<p class="quiet">Not checked, because you may not list them here: ${data.forbidden.join(', ')}.</p>`}`)}
    ${!problems.data && urgent.length > 0 && html`<${Panel} title="Problems">${findingList(sharedFindings(urgent))}<//>`}
    ${diagnosis.error && !problems.error && html`
      <p class="quiet">
        The control plane and webhooks are not checked: ${diagnosis.error.status === FORBIDDEN
          ? 'you may not get /binnacle/doctor' : diagnosis.error.message}.
      </p>`}
    ${advice.length > 0 && html`<details class="panel"><summary>Advice from binnacle doctor (${advice.length})</summary>${findingList(advice)}</details>`}`;
}
