// The view and its settings are in the URL's fragment: `#/VIEW/...?namespace=NAME`.

import {useEffect, useState} from 'preact/hooks';
import {withQuery} from './api.js';

/** @import {Query} from './api.js' */
/** @typedef {{path: string[], query: Record<string, string>}} Route */

/** Stands for the namespace of a cluster-scoped object. */
export const NO_NAMESPACE = '-';

/** @returns {Route} */
function current() {
  const [path, ...query] = location.hash.slice(1).split('?');
  try {
    return {
      path: path.split('/').filter(Boolean).map(decodeURIComponent),
      query: Object.fromEntries(new URLSearchParams(query.join('?'))),
    };
  } catch {
    return {path: [path], query: {}};
  }
}

export function useRoute() {
  const [route, setRoute] = useState(current);
  useEffect(() => {
    const update = () => setRoute(current());
    addEventListener('hashchange', update);
    update();
    return () => removeEventListener('hashchange', update);
  }, []);
  return route;
}

/** A link that keeps the selected namespace. @param {string[]} path @param {Query} [query] */
export const href = (path, query = {}) =>
  withQuery(`#/${path.map(encodeURIComponent).join('/')}`, {namespace: current().query.namespace, ...query});

/** @param {{resource: string, namespace?: string, name: string}} object @param {string} [tab] @param {Query} [query] */
export const objectHref = ({resource, namespace, name}, tab, query) =>
  href(['object', resource, namespace || NO_NAMESPACE, name, ...(tab ? [tab] : [])], query);

/** A link to the list that has an object. @param {{resource: string, namespace?: string}} object @param {Query} [query] */
export const listHref = ({resource, namespace}, query) => href(['browse', resource], {...(namespace ? {namespace} : {}), ...query});

/** Changes settings of the current view, without a new entry in the browser's history. @param {Query} changes */
export function setQuery(changes) {
  const {path, query} = current();
  location.replace(href(path, {...query, ...changes}));
}
