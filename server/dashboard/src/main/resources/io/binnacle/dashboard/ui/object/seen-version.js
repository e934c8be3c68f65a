// Ties a write to the version of the object that the user has seen.

import {useEffect, useState} from 'preact/hooks';
import {ApiError, CONFLICT} from '../core/api.js';
import {readDetails} from './subject.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Loaded} from '../core/poll.js' */
/** @import {Details} from '../core/types.js' */
/** @import {Subject} from './subject.js' */

const MAX_ATTEMPTS = 3;

/** The Deployment controller writes it together with the status. */
export const REVISION_ANNOTATION = 'deployment.kubernetes.io/revision';

/** Reads the object once, when a dialog opens. @param {Subject} subject @returns {[Loaded<Details>, (details: Details) => void]} */
export function useSeenVersion(subject) {
  const [seen, setSeen] = useState(/** @type {Loaded<Details>} */ ({}));
  useEffect(() => {
    readDetails(subject).then((data) => setSeen({data}), (failure) => setSeen({error: ApiError.of(failure)}));
  }, []);
  return [seen, (data) => setSeen({data})];
}

/** Without a status subresource, `status` is a field like any other, which an update overwrites. @param {Kind} kind */
export const hasSeparateStatus = (kind) => kind.subresources.includes('status');

/** @param {Details} details */
const withoutStatus = ({object: {metadata, ...object}}) => JSON.stringify([
  {...object, status: undefined},
  {...metadata, resourceVersion: undefined, managedFields: undefined, annotations: undefined},
  {...metadata.annotations, [REVISION_ANNOTATION]: undefined},
]);

/**
 * A status update does not count, because a failing workload has one every few seconds.
 * @param {Subject} subject @param {Details} seen @param {Details} latest
 */
export const hasChanged = ({kind}, seen, latest) =>
  hasSeparateStatus(kind)
    ? withoutStatus(seen) !== withoutStatus(latest)
    : seen.object.metadata.resourceVersion !== latest.object.metadata.resourceVersion;

/**
 * Repeats a conditional write if a status update comes between its read and its write.
 * @template T @param {() => Promise<T>} readAndWrite
 */
export async function retryingConflicts(readAndWrite) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await readAndWrite();
    } catch (failure) {
      if (ApiError.of(failure).status !== CONFLICT || attempt === MAX_ATTEMPTS) throw failure;
    }
  }
}
