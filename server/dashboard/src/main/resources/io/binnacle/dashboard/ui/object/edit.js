// Editing an object's YAML. A dry run shows what the server would store, with defaults and the changes of webhooks.

import {useEffect, useState} from 'preact/hooks';
import {ApiError, write} from '../core/api.js';
import {html} from '../core/html.js';
import {valueOf, whenLoaded} from '../parts/common.js';
import {Dialog} from '../parts/dialog.js';
import {TextDiff} from '../parts/diff.js';
import {asDetails, detailsQuery, pathOfSubject, readDetails} from './subject.js';

/** @import {Loaded} from '../core/poll.js' */
/** @import {ApiObject, Details} from '../core/types.js' */
/** @import {ActionProps} from './actions.js' */
/** @import {Subject} from './subject.js' */

/** @param {ApiObject} object */
const withoutStatus = (object) => JSON.stringify({...object, status: null, metadata: {...object.metadata, resourceVersion: null}});

/**
 * Sends the edited text. A status update since the edit began is no conflict, because a failing workload has one every
 * few seconds.
 * @param {Subject} subject @param {Details} original @param {string} text @param {boolean} isDryRun
 */
async function replace(subject, original, text, isDryRun) {
  const current = await readDetails(subject);
  /** @param {Details} details */
  const versionLine = ({object}) => `\n  resourceVersion: "${object.metadata.resourceVersion}"\n`;
  const canRebase = withoutStatus(current.object) === withoutStatus(original.object);
  const body = canRebase ? text.replace(versionLine(original), versionLine(current)) : text;
  const query = {...detailsQuery(subject), fieldValidation: 'Strict', dryRun: isDryRun && 'All'};
  const result = asDetails(await write('PUT', pathOfSubject(subject), query, 'application/yaml', body));
  return {before: current.yaml, after: result.yaml};
}

/** @param {ActionProps} props */
export function Edit({subject, title, onDone, onClose}) {
  const [original, setOriginal] = useState(/** @type {Loaded<Details>} */ ({}));
  const [edited, setEdited] = useState(/** @type {string | undefined} */ (undefined));
  const [preview, setPreview] = useState(/** @type {{before: string, after: string} | undefined} */ (undefined));
  useEffect(() => {
    readDetails(subject).then((data) => setOriginal({data}), (failure) => setOriginal({error: ApiError.of(failure)}));
  }, []);

  async function submit() {
    if (!original.data) return;
    const result = await replace(subject, original.data, edited ?? original.data.yaml, !preview);
    if (preview) onDone();
    else setPreview(result);
  }

  const back = preview && html`<button type="button" onClick=${() => setPreview(undefined)}>Back</button>`;
  return html`
    <${Dialog} title=${title} confirm=${preview ? 'Apply' : 'Preview changes'} variant="wide" buttons=${back} onSubmit=${submit} onClose=${onClose}>
      ${whenLoaded(original, ({yaml}) => preview
        ? html`<div class="preview" role="region" aria-label="Result of the dry run"><${TextDiff} ...${preview} /></div>`
        : html`<textarea aria-label="YAML" spellcheck=${false} wrap="off" value=${edited ?? yaml}
            onInput=${(/** @type {Event} */ event) => setEdited(valueOf(event))}></textarea>`)}
    <//>`;
}
