// Scale, restart, edit and delete. Each asks for confirmation, and applies only to the version that the user has seen.

import {createContext} from 'preact';
import {useContext, useId, useRef, useState} from 'preact/hooks';
import {json, write} from '../core/api.js';
import {html} from '../core/html.js';
import {useIdentity} from '../core/identity.js';
import {usePoll} from '../core/poll.js';
import {valueOf, whenLoaded} from '../parts/common.js';
import {Dialog, Refusal} from '../parts/dialog.js';
import {TextDiff} from '../parts/diff.js';
import {Edit} from './edit.js';
import {useDeniedRequests} from './permissions.js';
import {hasChanged, retryingConflicts, useSeenVersion} from './seen-version.js';
import {pathOfSubject, readDetails} from './subject.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Children} from '../core/html.js' */
/** @import {ApiObject, Metadata} from '../core/types.js' */
/** @import {Request} from './permissions.js' */
/** @import {Subject} from './subject.js' */

/**
 * @typedef {object} ActionProps
 * @property {Subject} subject
 * @property {string} title
 * @property {string | undefined} uid of the object that was shown, so that one that has replaced it stays unchanged
 * @property {() => void} onDone
 * @property {() => void} onClose
 */

/** @typedef {Omit<ActionProps, 'onDone' | 'onClose'> & {Form: (props: ActionProps) => unknown, onWritten: () => void}} OpenAction */

const RESTARTABLE = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps'];

const Opener = createContext(/** @type {(action: OpenAction) => void} */ (() => {}));

/** @param {Metadata} metadata */
const preconditions = ({uid, resourceVersion}) => ({uid, resourceVersion});

/** @param {string} path @param {Metadata} metadata of the version to change @param {object} spec */
const patchSpec = (path, metadata, spec) =>
  write('PATCH', path, {}, 'application/merge-patch+json', JSON.stringify({metadata: preconditions(metadata), spec}));

/** @param {Subject} subject @param {string | undefined} uid @param {Metadata} latest */
function requireSameObject({kind}, uid, latest) {
  if (latest.uid && latest.uid !== uid) throw new Refusal(`This ${kind.kind} was deleted, and another one has its name now. Cancel to see it.`);
}

/** @param {ActionProps} props */
function Scale({subject, title, uid, onDone, onClose}) {
  const path = pathOfSubject(subject, 'scale');
  const [refusals, setRefusals] = useState(0);
  const scale = usePoll(path, 1, (signal) => json(path, {signal}), refusals);
  const current = scale.data && (scale.data.spec.replicas ?? 0);
  const [typed, setTyped] = useState(/** @type {string | undefined} */ (undefined));
  // The input does not follow a change by somebody else.
  const initial = useRef(current);
  initial.current ??= current;
  const wanted = typed ?? initial.current;

  async function readAndWrite() {
    const {metadata, spec: {replicas = 0}} = await json(path);
    requireSameObject(subject, uid, metadata);
    if (replicas !== current) {
      setRefusals(refusals + 1);
      throw new Refusal(`Somebody else has just scaled it from ${current} to ${replicas}. Confirm again to scale it anyway.`);
    }
    await patchSpec(path, metadata, {replicas: Number(wanted)});
  }
  return html`
    <${Dialog} title=${title} confirm="Scale" isReady=${!!scale.data} onSubmit=${() => retryingConflicts(readAndWrite).then(onDone)} onClose=${onClose}>
      ${whenLoaded(scale, () => html`
        <label class="field">Replicas (now ${current})
          <input type="number" min="0" required value=${wanted} onInput=${(/** @type {Event} */ event) => setTyped(valueOf(event))} />
        </label>`)}
    <//>`;
}

/**
 * If the object changes while the dialog is open, shows the change and asks again.
 * @param {ActionProps & {confirm: string, variant?: string, describe: (object: ApiObject) => Children,
 *   send: (object: ApiObject) => Promise<unknown>}} props
 */
function Confirmation({subject, title, uid, onDone, onClose, confirm, variant, describe, send}) {
  const [seen, setSeen] = useSeenVersion(subject);
  const [change, setChange] = useState(/** @type {{before: string, after: string} | undefined} */ (undefined));
  async function readAndWrite() {
    const latest = await readDetails(subject);
    requireSameObject(subject, uid, latest.object.metadata);
    if (seen.data && hasChanged(subject, seen.data, latest)) {
      setChange({before: seen.data.yaml, after: latest.yaml});
      setSeen(latest);
      throw new Refusal(`This ${subject.kind.kind} has changed since you opened this dialog. Review the change, and confirm again.`);
    }
    await send(latest.object);
  }
  return html`
    <${Dialog} title=${title} confirm=${confirm} variant=${variant} isReady=${!!seen.data}
      onSubmit=${() => retryingConflicts(readAndWrite).then(onDone)} onClose=${onClose}>
      ${whenLoaded(seen, ({object}) => html`<p>${describe(object)}</p>`)}
      ${change && html`<div class="preview" role="region" aria-label="Recent change"><${TextDiff} ...${change} /></div>`}
    <//>`;
}

/** @param {ActionProps} props */
function Restart(props) {
  /** @param {ApiObject} workload */
  const describe = ({spec}) => (spec.updateStrategy?.type === 'OnDelete'
    ? html`Its update strategy is <code>OnDelete</code>, so each Pod is replaced only when you delete it.`
    : html`Its Pods are replaced according to its update strategy, as with <code>kubectl rollout restart</code>.`);
  /** @param {ApiObject} workload */
  function send({metadata, spec}) {
    if (spec.paused) throw new Refusal("can't restart paused deployment (run rollout resume first)");
    const annotations = {'kubectl.kubernetes.io/restartedAt': new Date().toISOString()};
    return patchSpec(pathOfSubject(props.subject), metadata, {template: {metadata: {annotations}}});
  }
  return html`<${Confirmation} ...${props} confirm="Restart" describe=${describe} send=${send} />`;
}

/** @param {ActionProps} props */
function Delete(props) {
  const describe = () => 'This also deletes its dependents and everything that it contains. It cannot be undone.';
  /** @param {ApiObject} object */
  function send({metadata}) {
    const options = {propagationPolicy: 'Background', preconditions: preconditions(metadata)};
    return write('DELETE', pathOfSubject(props.subject), {}, 'application/json', JSON.stringify(options));
  }
  return html`<${Confirmation} ...${props} confirm="Delete" variant="danger" describe=${describe} send=${send} />`;
}

/** Keeps the open dialog outside of the views, so that it outlasts its object and its page. @param {{children: Children}} props */
export function ActionProvider({children}) {
  const [open, setOpen] = useState(/** @type {OpenAction | undefined} */ (undefined));
  const close = () => setOpen(undefined);
  const done = () => {
    close();
    open?.onWritten();
  };
  return html`
    <${Opener.Provider} value=${setOpen}>${children}<//>
    ${open && html`<${open.Form} subject=${open.subject} title=${open.title} uid=${open.uid} onDone=${done} onClose=${close} />`}`;
}

/** @param {Kind} kind */
function actionsOf(kind) {
  /** @type {{name: string, Form: (props: ActionProps) => unknown, applies: boolean, sends: Request[]}[]} */
  const all = [
    {name: 'Scale', Form: Scale, applies: kind.subresources.includes('scale'), sends: ['patch/scale', 'get/scale']},
    {name: 'Restart', Form: Restart, applies: RESTARTABLE.includes(kind.id), sends: ['patch']},
    {name: 'Edit', Form: Edit, applies: kind.verbs.includes('update'), sends: ['update']},
    {name: 'Delete', Form: Delete, applies: kind.verbs.includes('delete'), sends: ['delete']},
  ];
  return all.filter(({applies}) => applies);
}

/**
 * With an obstacle, the button is disabled but can still have the focus, which shows the obstacle.
 * @param {{name: string, obstacle?: string, onClick: () => void}} props
 */
function ActionButton({name, obstacle, onClick}) {
  const id = useId();
  // Safari does not focus a button that is tapped.
  const focus = (/** @type {Event} */ event) => /** @type {HTMLElement} */ (event.target).focus();
  return html`
    <button aria-disabled=${!!obstacle} aria-describedby=${obstacle && id} onClick=${obstacle ? focus : onClick}>${name}</button>
    ${obstacle && html`<span id=${id} role="tooltip">${obstacle}</span>`}`;
}

/** @param {{subject: Subject, current: ApiObject, onWritten: () => void}} props */
export function Actions({subject, current, onWritten}) {
  const {kind, object, showsSecrets} = subject;
  const open = useContext(Opener);
  const user = useIdentity()?.user;
  const actions = actionsOf(kind);
  const denied = useDeniedRequests(subject, actions.flatMap(({sends}) => sends));
  const where = object.namespace ? ` in ${object.namespace}` : '';

  /** @param {string} name @param {Request[]} sends */
  function obstacleTo(name, sends) {
    const [verb, ...subresource] = sends.find((request) => denied.includes(request))?.split('/') ?? [];
    if (verb) return `${user ?? 'You'} may not ${verb} ${[kind.id, ...subresource].join('/')} "${object.name}"${where}.`;
    return name === 'Edit' && kind.id === 'secrets' && !showsSecrets ? 'Select "Show values" first.' : undefined;
  }

  return html`
    <div class="actions">
      ${actions.map(({name, Form, sends}) => html`
        <${ActionButton} name=${name} obstacle=${obstacleTo(name, sends)}
          onClick=${() => open({Form, subject, title: `${name} ${kind.kind} ${object.name}${where}`, uid: current.metadata.uid, onWritten})} />`)}
    </div>`;
}
