// The navigation between kinds: a sidebar, or a menu on narrow screens.

import {useState} from 'preact/hooks';
import {namesOf, pluralName} from '../core/discovery.js';
import {html} from '../core/html.js';
import {href} from '../core/route.js';
import {Select, valueOf} from '../parts/common.js';

/** @import {Kind} from '../core/discovery.js' */

/** Shown first. All other kinds follow by API group. */
const COMMON = {
  Workloads: ['pods', 'deployments.apps', 'replicasets.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'cronjobs.batch'],
  'Network and storage': ['services', 'ingresses.networking.k8s.io', 'configmaps', 'secrets', 'persistentvolumeclaims'],
  Cluster: ['nodes', 'namespaces', 'events', 'customresourcedefinitions.apiextensions.k8s.io'],
};

/** @param {string} group */
const isBuiltIn = (group) => !group.includes('.') || group.endsWith('.k8s.io');

/** @param {Map<string, Kind>} kinds @returns {[string, Kind[]][]} */
function grouped(kinds) {
  const common = new Set(Object.values(COMMON).flat());
  const others = [...kinds.values()]
    .filter(({id}) => !common.has(id))
    .sort((one, other) => +isBuiltIn(one.group) - +isBuiltIn(other.group) || one.group.localeCompare(other.group));
  /** @type {[string, Kind[]][]} */
  const first = Object.entries(COMMON).map(([title, ids]) => [title, ids.flatMap((id) => kinds.get(id) ?? [])]);
  return [...first, ...Map.groupBy(others, ({group}) => group || 'core')];
}

/** @param {{kinds: Map<string, Kind>, selected: Kind}} props */
export function KindList({kinds, selected}) {
  const [filter, setFilter] = useState('');
  const groups = grouped(kinds);
  const wanted = filter.trim().toLowerCase();
  /** @param {Kind} kind */
  const matches = (kind) => namesOf(kind).some((name) => `${name}.${kind.group}`.includes(wanted));
  /** @param {Kind} kind */
  const link = (kind) => html`
    <a key=${kind.id} href=${href(['browse', kind.id])} aria-current=${kind.id === selected.id ? 'page' : null}>${pluralName(kind)}</a>`;
  return html`
    <nav class="kinds" aria-label="Kinds">
      <input type="search" placeholder="Find a kind" aria-label="Find a kind" value=${filter}
        onInput=${(/** @type {Event} */ event) => setFilter(valueOf(event))} />
      ${groups.map(([title, some]) => some.some(matches) && html`<h2>${title}</h2>${some.filter(matches).map(link)}`)}
    </nav>
    <div class="kind-menu">
      <${Select} label="Kind" value=${selected.id} options=${groups.flatMap(([, some]) => some.map(({id}) => [id, id]))}
        onChange=${(/** @type {string} */ id) => location.assign(href(['browse', id]))} />
    </div>`;
}
