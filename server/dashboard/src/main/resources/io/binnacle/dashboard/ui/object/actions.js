// Scale, restart, edit and delete. Each asks for confirmation.

import {useState} from 'preact/hooks';
import {json, write} from '../core/api.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {valueOf, whenLoaded} from '../parts/common.js';
import {Dialog} from '../parts/dialog.js';
import {Edit} from './edit.js';
import {pathOfSubject} from './subject.js';

/** @import {ApiObject} from '../core/types.js' */
/** @import {Subject} from './subject.js' */

/**
 * @typedef {object} ActionProps
 * @property {Subject} subject
 * @property {string} title
 * @property {string | undefined} uid of the object that was shown, so that one that has replaced it stays unchanged
 * @property {() => void} onDone
 * @property {() => void} onClose
 */

const RESTARTABLE = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];

/** @param {string} path @param {object} patch */
const merge = (path, patch) => write('PATCH', path, {}, 'application/merge-patch+json', JSON.stringify(patch));

/** @param {ActionProps} props */
function Scale({subject, title, uid, onDone, onClose}) {
  const path = pathOfSubject(subject, 'scale');
  const scale = usePoll(path, 0, (signal) => json(path, {signal}));
  const [typed, setTyped] = useState(/** @type {string | undefined} */ (undefined));
  const current = scale.data?.spec.replicas ?? 0;
  const submit = async () => {
    if (typed !== undefined) await merge(path, {metadata: {uid}, spec: {replicas: Number(typed)}});
    onDone();
  };
  return html`
    <${Dialog} title=${title} confirm="Scale" onSubmit=${submit} onClose=${onClose}>
      ${whenLoaded(scale, () => html`
        <label class="field">Replicas (now ${current})
          <input type="number" min="0" required value=${typed ?? current} onInput=${(/** @type {Event} */ event) => setTyped(valueOf(event))} />
        </label>`)}
    <//>`;
}

/** @param {ActionProps} props */
function Restart({subject, title, uid, onDone, onClose}) {
  const annotations = {'kubectl.kubernetes.io/restartedAt': new Date().toISOString()};
  const submit = () => merge(pathOfSubject(subject), {metadata: {uid}, spec: {template: {metadata: {annotations}}}}).then(onDone);
  return html`
    <${Dialog} title=${title} confirm="Restart" onSubmit=${submit} onClose=${onClose}>
      <p>Its Pods are replaced according to its update strategy, as with <code>kubectl rollout restart</code>.</p>
    <//>`;
}

/** @param {ActionProps} props */
function Delete({subject, title, uid, onDone, onClose}) {
  const body = JSON.stringify({propagationPolicy: 'Background', preconditions: {uid}});
  const submit = () => json(pathOfSubject(subject), {method: 'DELETE', headers: {'Content-Type': 'application/json'}, body}).then(onDone);
  return html`
    <${Dialog} title=${title} confirm="Delete" variant="danger" onSubmit=${submit} onClose=${onClose}>
      <p>This also deletes its dependents and everything that it contains. It cannot be undone.</p>
    <//>`;
}

/** @param {{subject: Subject, current: ApiObject, onWritten: () => void}} props */
export function Actions({subject, current, onWritten}) {
  const {kind, object, showsSecrets} = subject;
  const [open, setOpen] = useState(/** @type {{name?: string, uid?: string}} */ ({}));
  const actions = [
    {name: 'Scale', Form: Scale, applies: kind.subresources.includes('scale')},
    {name: 'Restart', Form: Restart, applies: RESTARTABLE.includes(kind.id)},
    {name: 'Edit', Form: Edit, applies: kind.verbs.includes('update'), isBlocked: kind.id === 'secrets' && !showsSecrets},
    {name: 'Delete', Form: Delete, applies: kind.verbs.includes('delete')},
  ].filter(({applies}) => applies);
  const close = () => setOpen({});
  const done = () => {
    close();
    onWritten();
  };
  const where = object.namespace ? ` in ${object.namespace}` : '';
  return html`
    <div class="actions">
      ${actions.map(({name, Form, isBlocked}) => html`
        <button disabled=${isBlocked} title=${isBlocked ? 'Show the values first' : null}
          onClick=${() => setOpen({name, uid: current.metadata.uid})}>${name}</button>
        ${open.name === name && html`
          <${Form} subject=${subject} title="${name} ${kind.kind} ${object.name}${where}" uid=${open.uid} onDone=${done} onClose=${close} />`}`)}
    </div>`;
}
