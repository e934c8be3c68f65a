// The confirmation of an action. It stays open while a request is under way, and asks before it discards text.

import {useEffect, useLayoutEffect, useRef, useState} from 'preact/hooks';
import {ApiError} from '../core/api.js';
import {html} from '../core/html.js';
import {useIdentity} from '../core/identity.js';
import {Definitions, Failure} from './common.js';

/** @import {Children} from '../core/html.js' */

/** The reason why the dashboard does not send a request. */
export class Refusal extends Error {}

/** @param {Error} error */
const explained = (error) =>
  error instanceof Refusal ? html`<p class="notice warning" role="alert">${error.message}</p>` : html`<${Failure} error=${ApiError.of(error)} />`;

/** Says where an action takes effect, and as whom. */
function Target() {
  const {cluster = 'unknown', server = cluster, user = 'unknown'} = useIdentity() ?? {};
  const where = html`<b>${cluster}</b> ${server !== cluster && html`<small>${server}</small>`}`;
  return html`<div class="target"><${Definitions} style="facts" items=${[['Cluster', where], ['User', user]]} /></div>`;
}

/**
 * @param {object} props
 * @param {string} props.title
 * @param {string} props.confirm the text of the button that submits
 * @param {() => Promise<unknown>} props.onSubmit its error is shown in the dialog
 * @param {() => void} props.onClose
 * @param {boolean} props.isReady whether it can be submitted
 * @param {boolean} [props.hasChanges] whether closing loses typed text
 * @param {string} [props.variant] `danger` or `wide`
 * @param {Children} [props.buttons] further buttons
 * @param {Children} props.children
 */
export function Dialog({title, confirm, onSubmit, onClose, isReady, hasChanges, variant, buttons, children}) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [{isBusy, error}, setState] = useState(/** @type {{isBusy?: boolean, error?: Error}} */ ({}));
  const [asksToDiscard, setAsksToDiscard] = useState(false);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    // Closing returns the focus to the button that opened the dialog.
    return () => element?.close();
  }, []);
  useEffect(() => {
    if (asksToDiscard) /** @type {HTMLElement | null | undefined} */ (dialog.current?.querySelector('footer .primary'))?.focus();
  }, [asksToDiscard]);

  /** @param {Event} event */
  function cancel(event) {
    event.preventDefault();
    if (isBusy) return;
    if (hasChanges) setAsksToDiscard(true);
    else onClose();
  }

  useLayoutEffect(() => {
    /** @param {Event} event */
    const confirmUnload = (event) => (isBusy || hasChanges) && event.preventDefault();
    addEventListener('beforeunload', confirmUnload);
    addEventListener('hashchange', cancel);
    return () => {
      removeEventListener('beforeunload', confirmUnload);
      removeEventListener('hashchange', cancel);
    };
  });

  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    if (isBusy || !isReady) return;
    setState({isBusy: true});
    try {
      await onSubmit();
      setState({});
    } catch (failure) {
      setState({error: /** @type {Error} */ (failure)});
    }
  }

  // A page cannot prevent a second Escape from closing its dialog.
  const reopen = () => dialog.current?.isConnected && dialog.current.showModal();
  const footer = asksToDiscard
    ? html`
      <footer key="discard">
        <b role="alert">Discard your changes?</b>
        <button type="button" onClick=${onClose}>Discard</button>
        <button type="button" class="primary" onClick=${() => setAsksToDiscard(false)}>Keep editing</button>
      </footer>`
    : html`
      <footer key="confirm">
        ${isBusy && html`<small role="status">Waiting for the server…</small>`}
        <fieldset disabled=${isBusy}>
          <button type="button" onClick=${cancel}>Cancel</button>
          ${buttons}
          <button class="primary" disabled=${!isReady}>${confirm}</button>
        </fieldset>
      </footer>`;
  return html`
    <dialog ref=${dialog} class=${variant} aria-label=${title} onCancel=${cancel} onClose=${reopen}>
      <form onSubmit=${submit}>
        <h2>${title}</h2>
        <${Target} />
        ${children}
        ${error && explained(error)}
        ${footer}
      </form>
    </dialog>`;
}
