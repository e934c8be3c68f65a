// Editing an object's YAML. A dry run shows what the server would store, with defaults and the changes of webhooks.

import {useRef, useState} from 'preact/hooks';
import {ApiError, NOT_FOUND, write} from '../core/api.js';
import {parseForRewrite} from '../core/exact-json.js';
import {html} from '../core/html.js';
import {conflictLine, merge} from '../core/merge.js';
import {valueOf, whenLoaded} from '../parts/common.js';
import {Dialog, Refusal} from '../parts/dialog.js';
import {TextDiff} from '../parts/diff.js';
import {REVISION_ANNOTATION, hasChanged, hasSeparateStatus, retryingConflicts, useSeenVersion} from './seen-version.js';
import {asDetails, detailsQuery, pathOfSubject, readDetails} from './subject.js';

/** @import {Details, Metadata} from '../core/types.js' */
/** @import {ActionProps} from './actions.js' */
/** @import {Subject} from './subject.js' */

const SERVER_FIELD = new RegExp(`^ {2}(creationTimestamp|generation|resourceVersion|uid|  ${REVISION_ANNOTATION}):`);

/**
 * The fields that the server maintains cause no conflicts, since a pasted manifest lacks them.
 * @param {Subject} subject @param {string} original @param {string} mine @param {string} theirs
 */
function mergeYaml({kind}, original, mine, theirs) {
  const lines = original.split('\n');
  const isInStatus = (/** @type {number} */ index) => lines.findLast((line, each) => each <= index && /^\w/.test(line))?.startsWith('status:');
  return merge(lines, mine, theirs, (index) => (hasSeparateStatus(kind) && isInStatus(index)) || SERVER_FIELD.test(lines[index]));
}

/** @param {string} text */
function requireResolved(text) {
  const line = conflictLine(text);
  if (line) throw new Refusal(`You and somebody else have changed the same lines. At line ${line}, keep one version, and delete the markers.`);
}

/** An aggregated API ignores the preconditions in the query. @param {string} text @param {Metadata} metadata */
function jsonWithPreconditions(text, {uid, resourceVersion}) {
  try {
    const object = parseForRewrite(text);
    return JSON.stringify({...object, metadata: {...object.metadata, uid, resourceVersion}});
  } catch (failure) {
    throw new Refusal(`An aggregated API serves this object, so the text must be JSON: ${failure}`);
  }
}

/** @param {Subject} subject @param {Details} latest @param {string} text @param {boolean} isDryRun */
async function replace(subject, {object: {metadata}, isAggregated}, text, isDryRun) {
  const preconditions = {ifUid: metadata.uid, ifResourceVersion: metadata.resourceVersion};
  const query = {...detailsQuery(subject), ...preconditions, fieldValidation: 'Strict', dryRun: isDryRun && 'All'};
  const [type, body] = isAggregated ? ['application/json', jsonWithPreconditions(text, metadata)] : ['application/yaml', text];
  return asDetails(await write('PUT', pathOfSubject(subject), query, type, body));
}

/** @param {{text: string, onInput: (text: string) => void}} props */
function Editor({text, onInput}) {
  const gutter = useRef(/** @type {HTMLElement | null} */ (null));
  // With the blank lines, the numbers can scroll as far as a text above a scrollbar.
  const numbers = `${text.split('\n').map((_, index) => index + 1).join('\n')}\n\n\n`;
  /** @param {{currentTarget: HTMLElement}} event */
  const onScroll = ({currentTarget}) => gutter.current?.scrollTo({top: currentTarget.scrollTop});
  return html`
    <div class="editor">
      <pre ref=${gutter} aria-hidden="true">${numbers}</pre>
      <textarea aria-label="YAML" spellcheck=${false} wrap="off" value=${text} onScroll=${onScroll}
        onInput=${(/** @type {Event} */ event) => onInput(valueOf(event))}></textarea>
    </div>`;
}

/** @param {ActionProps} props */
export function Edit({subject, title, onDone, onClose}) {
  const [seen, setSeen] = useSeenVersion(subject);
  const [edited, setEdited] = useState(/** @type {string | undefined} */ (undefined));
  const [dryRun, setDryRun] = useState(/** @type {{text: string, before: string, after: string} | undefined} */ (undefined));
  const [isOutdated, setOutdated] = useState(false);
  const text = edited ?? seen.data?.yaml ?? '';
  // The user can type while a request is under way.
  const preview = dryRun?.text === text ? dryRun : undefined;
  const typed = useRef(text);
  typed.current = text;
  const {kind} = subject.kind;

  /** @param {Details} original */
  async function loadLatest(original) {
    const latest = await readDetails(subject);
    const merged = mergeYaml(subject, original.yaml, typed.current, latest.yaml);
    setEdited(merged);
    setSeen(latest);
    setOutdated(false);
    requireResolved(merged);
  }

  /** @param {Details} original */
  async function readAndWrite(original) {
    requireResolved(text);
    const latest = await readDetails(subject);
    if (hasChanged(subject, original, latest)) {
      setOutdated(true);
      const change = latest.object.metadata.uid === original.object.metadata.uid ? 'has been modified' : 'was deleted and created again';
      throw new Refusal(`Not applied: the object ${change} since you began to edit it. Merge the latest version into your text to continue.`);
    }
    const result = await replace(subject, latest, text, !preview);
    if (preview) onDone();
    else setDryRun({text, before: latest.yaml, after: result.yaml});
  }

  async function submit() {
    const original = /** @type {Details} */ (seen.data);
    try {
      await (isOutdated ? loadLatest(original) : retryingConflicts(() => readAndWrite(original)));
    } catch (failure) {
      setDryRun(undefined);
      const {status, message} = ApiError.of(failure);
      throw status === NOT_FOUND ? new Refusal(`Not applied: ${message}. To create the ${kind} again, copy your text.`) : failure;
    }
  }

  const back = preview && html`<button type="button" onClick=${() => setDryRun(undefined)}>Back</button>`;
  return html`
    <${Dialog} title=${title} confirm=${isOutdated ? 'Merge the latest version' : preview ? 'Apply' : 'Preview changes'} variant="wide"
      isReady=${!!seen.data} hasChanges=${!!seen.data && text !== seen.data.yaml} buttons=${back} onSubmit=${submit} onClose=${onClose}>
      ${whenLoaded(seen, () => preview
        ? html`<div class="preview" role="region" aria-label="Result of the dry run"><${TextDiff} ...${preview} /></div>`
        : html`<${Editor} text=${text} onInput=${setEdited} />`)}
    <//>`;
}
