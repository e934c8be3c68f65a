// The log of a container, as it is written.

import {useRef, useState} from 'preact/hooks';
import {ApiError, BAD_REQUEST, FORBIDDEN, lineBatches, request, withQuery} from '../core/api.js';
import {withoutColors} from '../core/format.js';
import {html} from '../core/html.js';
import {pause, useTask} from '../core/poll.js';
import {setQuery} from '../core/route.js';
import {Checkbox, Panel, Select, whenLoaded} from '../parts/common.js';
import {LogText} from './log-text.js';
import {pathOfSubject} from './subject.js';

/** @import {Children} from '../core/html.js' */
/** @import {Loaded} from '../core/poll.js' */
/** @import {Details} from '../core/types.js' */
/** @import {Line} from './log-text.js' */
/** @import {Subject} from './subject.js' */
/** @typedef {Loaded<Line[]> & {state?: 'live' | 'ended' | 'reconnecting'}} Log */

const MAX_LINES = 2000;
const MAX_LINE_LENGTH = 10_000;
const RETRY_SECONDS = 3;

/**
 * Reads a log again whenever its stream ends too early, as it does when a server restarts.
 * @param {() => string} path @param {boolean} isWritten whether the container is still writing this log
 * @param {(log: Log) => void} show @param {AbortSignal} signal
 */
async function follow(path, isWritten, show, signal) {
  /** @type {Line[] | undefined} */
  let shown;
  while (!signal.aborted) {
    let error;
    try {
      const response = await request(path(), {signal});
      /** @type {Line[]} */
      let lines = [];
      show({data: (shown ??= lines), state: 'live'});
      for await (const batch of lineBatches(response)) {
        lines = [...lines, ...batch.map((line) => ({text: withoutColors(line).slice(0, MAX_LINE_LENGTH)}))].slice(-MAX_LINES);
        show({data: (shown = lines), state: 'live'});
      }
    } catch (failure) {
      error = ApiError.of(failure);
    }
    if (signal.aborted) return;
    // A container that has not started has no log, and this is called again when it starts.
    const isOver = error?.status === FORBIDDEN || (!isWritten && (!error || error.status === BAD_REQUEST));
    show({data: shown, error, state: isOver ? 'ended' : 'reconnecting'});
    if (isOver) return;
    await pause(RETRY_SECONDS, signal);
  }
}

/** @param {{subject: Subject, pod: Details, query: Record<string, string>, podSelect?: Children}} props */
export function Logs({subject, pod: {object: {metadata, spec, status}, failingContainer}, query, podSelect}) {
  /** @type {string[]} */
  const names = [spec?.containers, spec?.initContainers, spec?.ephemeralContainers].flatMap((list) => list ?? []).map(({name}) => name);
  // The failure of another container must not replace the log that is being read.
  const failedFirst = useRef(failingContainer).current;
  const choices = [query.container, failedFirst, metadata.annotations?.['kubectl.kubernetes.io/default-container']];
  const container = choices.find((name) => names.includes(name)) ?? names[0];
  const previous = !!query.previous;
  const {restartCount, state = {}} = [status?.containerStatuses, status?.initContainerStatuses, status?.ephemeralContainerStatuses]
    .flatMap((list) => list ?? []).find(({name}) => name === container) ?? {};
  const source = JSON.stringify([metadata.uid, container, previous]);
  const [loaded, setLoaded] = useState(/** @type {Log & {source?: string}} */ ({}));
  const log = loaded.source === source ? loaded : {};
  const path = () => withQuery(pathOfSubject(subject, 'log'), {container, previous, follow: !previous, tailLines: MAX_LINES});
  useTask(
    (signal) => follow(path, !previous && !!state.running, (next) => setLoaded({...next, source}), signal),
    [source, restartCount, !!state.running],
  );

  const tools = html`
    ${podSelect}
    <${Select} label="Container" value=${container} options=${names.map((name) => [name, name])}
      onChange=${(/** @type {string} */ name) => setQuery({container: name})} />
    <${Checkbox} label="Previous run" isChecked=${previous} onChange=${(/** @type {boolean} */ is) => setQuery({previous: is})} />`;
  return html`
    <${Panel} title="Logs" note=${log.data && log.state} tools=${tools}>
      ${whenLoaded(log, (lines) => html`<${LogText} lines=${lines} />`)}
    <//>`;
}
