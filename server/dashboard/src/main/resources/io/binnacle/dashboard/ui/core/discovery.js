// The kinds that the server serves, from aggregated discovery.

import {json} from './api.js';

/**
 * A resource in its preferred version.
 * @typedef {object} Kind
 * @property {string} id such as `deployments.apps`
 * @property {string} group
 * @property {string} version
 * @property {string} plural
 * @property {string} kind
 * @property {boolean} namespaced
 * @property {string[]} verbs
 * @property {string[]} shortNames
 * @property {string[]} subresources
 */

const ACCEPT = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

/** Returns the kinds that can be listed, by ID. */
export async function discover() {
  const lists = await Promise.all(['../api', '../apis'].map((path) => json(path, {headers: {Accept: ACCEPT}})));
  /** @type {Map<string, Kind>} */
  const kinds = new Map();
  for (const {metadata, versions = []} of lists.flatMap((list) => list.items)) {
    const group = metadata.name ?? '';
    for (const {version, resources = []} of versions) {
      for (const {resource, responseKind, scope, verbs, shortNames = [], subresources = []} of resources) {
        const id = group ? `${resource}.${group}` : resource;
        if (kinds.has(id) || !verbs?.includes('list')) continue;
        kinds.set(id, {
          id,
          group,
          version,
          plural: resource,
          kind: responseKind?.kind || resource,
          namespaced: scope === 'Namespaced',
          verbs,
          shortNames,
          subresources: subresources.map((/** @type {{subresource: string}} */ each) => each.subresource),
        });
      }
    }
  }
  return kinds;
}

/** @param {Map<string, Kind>} kinds @param {{apiVersion: string, kind: string}} type */
export function findKind(kinds, {apiVersion, kind}) {
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
  return [...kinds.values()].find((each) => each.group === group && each.kind === kind);
}

/** The names by which kubectl knows a kind, in lowercase and without its group. @param {Kind} kind */
export const namesOf = ({plural, kind, shortNames}) => [plural, kind.toLowerCase(), ...shortNames];

/** The kind in the plural, such as `ServiceCIDRs` or `NetworkPolicies`. @param {Kind} kind */
export function pluralName({kind, plural}) {
  const stem = [kind, kind.slice(0, -1)].find((each) => plural.startsWith(each.toLowerCase()));
  return stem ? stem + plural.slice(stem.length) : kind;
}
