// A configuration of admission webhooks: what each webhook intercepts, and whether calls to it fail.

import {FORBIDDEN, json} from '../core/api.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {objectHref} from '../core/route.js';
import {FieldTree} from '../object/fields.js';
import {Badge, Definitions, Panel} from '../parts/common.js';

/** @import {Loaded} from '../core/poll.js' */
/** @import {Diagnosis, Finding, Reference} from '../core/types.js' */
/** @import {SummaryProps} from '../object/summary.js' */

const MAX_WEBHOOKS = 50;
const MAX_RULES = 20;

/** @param {any} clientConfig */
function target({url, service}) {
  if (!service) return url;
  const {namespace, name, port, path} = service;
  return html`Service <a href=${objectHref({resource: 'services', namespace, name})}>${namespace}/${name}</a>, port ${port}${path && `, path ${path}`}`;
}

/** @param {{operations: string[], resources: string[], apiGroups: string[], apiVersions: string[]}} rule */
const ruleLine = ({operations, resources, apiGroups, apiVersions}) => html`
  <div>
    ${operations.join(', ')} ${resources.join(', ')}${' '}
    <span class="quiet">in ${apiGroups.map((group) => group || 'core').join(', ')} (${apiVersions.join(', ')})</span>
  </div>`;

/** An empty selector selects everything. @param {object} [selector] */
const restriction = (selector = {}) => (Object.keys(selector).length ? html`<${FieldTree} value=${selector} />` : '');

/** @param {Finding[]} failures one for each server whose calls fail, or one for all if no call can succeed @param {Loaded<Diagnosis>} diagnosis */
function lastError(failures, {data, error}) {
  if (failures.length) {
    return failures.map(({cause = "the server's log has the cause", server, message, remedy}) => (server
      ? html`<div>${cause} <small>on server ${server}</small></div>`
      : html`<div>${message}. <small>Remedy: ${remedy}</small></div>`));
  }
  if (error) return html`<span class="quiet">unknown: ${error.status === FORBIDDEN ? 'you may not get /binnacle/doctor' : error.message}</span>`;
  return data && html`<span class="quiet">none: the last call succeeded, or there was none in the past 5 minutes</span>`;
}

/** @param {any} webhook @param {Finding[]} failures @param {Loaded<Diagnosis>} diagnosis */
function webhookPanel({name, clientConfig, failurePolicy, timeoutSeconds, rules = [], ...webhook}, failures, diagnosis) {
  const failsOpen = failurePolicy === 'Ignore';
  const items = [
    ['Last error', lastError(failures, diagnosis)],
    ['Target', target(clientConfig)],
    ['Failure policy', `${failurePolicy}: the request is ${failsOpen ? 'admitted' : 'rejected'} if the call fails or takes more than ${timeoutSeconds} s`],
    ['Rules', rules.length ? [rules.slice(0, MAX_RULES).map(ruleLine), rules.length > MAX_RULES && `and ${rules.length - MAX_RULES} more`] : 'none'],
    ['Namespaces', restriction(webhook.namespaceSelector)],
    ['Objects', restriction(webhook.objectSelector)],
    ['Match conditions', restriction(webhook.matchConditions)],
  ];
  const badge = failures.length ? html`<${Badge} level=${failsOpen ? 'warning' : 'error'}>Calls fail<//>` : undefined;
  return html`<${Panel} key=${name} title=${name} note=${badge}><${Definitions} style="facts" items=${items} /><//>`;
}

/** @param {Diagnosis | undefined} diagnosis @param {Reference} configuration */
const findingsAbout = (diagnosis, {kind, name}) =>
  diagnosis?.findings.filter(({check, object}) => check === 'webhook' && object?.kind === kind && object.name === name) ?? [];

/** Failing webhooks come first. @param {SummaryProps} props */
export function WebhooksSummary({subject, object}) {
  /** @type {Loaded<Diagnosis>} */
  const diagnosis = usePoll('doctor', 10, (signal) => json('doctor', {signal}));
  const failures = Map.groupBy(findingsAbout(diagnosis.data, subject.object), (finding) => finding.subject);
  /** @type {{name: string}[]} */
  const webhooks = object.webhooks ?? [];
  return webhooks
    .toSorted((one, other) => +failures.has(other.name) - +failures.has(one.name))
    .slice(0, MAX_WEBHOOKS)
    .map((webhook) => webhookPanel(webhook, failures.get(webhook.name) ?? [], diagnosis));
}
