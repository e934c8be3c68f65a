// The object of a page, and the requests for its views.

import {ApiError, json, pathOf, responseText, withQuery} from '../core/api.js';
import {indentedJson, parseForDisplay} from '../core/exact-json.js';

/** @import {Query} from '../core/api.js' */
/** @import {Kind} from '../core/discovery.js' */
/** @import {Details, History, Reference} from '../core/types.js' */

/**
 * @typedef {object} Subject
 * @property {Kind} kind
 * @property {Reference} object
 * @property {boolean} showsSecrets
 */

/** @param {Subject} subject @param {...string} subresource */
export const pathOfSubject = ({kind, object}, ...subresource) => pathOf(kind, object.namespace, object.name, ...subresource);

/** Identifies what the views of a subject show. @param {Subject} subject */
export const keyOf = ({object, showsSecrets}) => [object.resource, object.namespace, object.name, showsSecrets].join('/');

/** A route of the dashboard that takes an object. @param {string} route @param {Subject} subject @param {Query} [query] */
export const apiPath = (route, {object: {resource, namespace, name}}, query) =>
  withQuery(`ui/api/${route}`, {resource, namespace, name, ...query});

/** @param {Subject} subject */
export const detailsQuery = ({showsSecrets}) => ({binnacleView: 'details', showSecrets: showsSecrets});

/** @param {Subject} subject */
export const diffQuery = ({showsSecrets}) => ({showSecrets: showsSecrets, decodeSecrets: showsSecrets});

/** An aggregated API ignores the view and returns the object. @param {string} text @returns {Details} */
export function asDetails(text) {
  const body = parseForDisplay(text);
  return body.metadata ? {object: body, yaml: `${indentedJson(text)}\n`, isAggregated: true} : body;
}

/** @param {Subject} subject @param {Query} [query] @param {AbortSignal} [signal] */
export const readDetails = async (subject, query, signal) =>
  asDetails(await responseText(withQuery(pathOfSubject(subject), {...detailsQuery(subject), ...query}), {signal}));

/** @param {Subject} subject @param {number} afterRevision @param {AbortSignal} signal @returns {Promise<History>} */
export async function readHistory(subject, afterRevision, signal) {
  const query = {binnacleView: 'history', ...diffQuery(subject), resourceVersion: '0', afterRevision};
  const body = await json(withQuery(pathOfSubject(subject), query), {signal});
  if (body.metadata) throw new ApiError(400, 'an aggregated API serves this object, so Binnacle has no history of it');
  return body;
}
