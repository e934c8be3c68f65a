// The end of the log of a failing container.

import {ApiError, FORBIDDEN, request, withQuery} from '../core/api.js';
import {shortened, withoutColors} from '../core/format.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {objectHref} from '../core/route.js';
import {Panel} from '../parts/common.js';

/** @import {FailingContainer} from '../core/types.js' */

const LINES = 10;
const MAX_LINE_LENGTH = 400;
const MAX_BYTES = 1 << 18;
const TIMEOUT_MILLIS = 15_000;

/** Each read is a request to a kubelet. A restart also causes one. */
const REFRESH_SECONDS = 30;

/** @param {FailingContainer} failing @param {boolean} previous @param {AbortSignal} signal */
async function readRun({namespace, pod, container}, previous, signal) {
  const path = `../api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/log`;
  const init = {signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MILLIS)])};
  try {
    const response = await request(withQuery(path, {container, previous, tailLines: LINES, limitBytes: MAX_BYTES}), init);
    const lines = withoutColors(await response.text()).trimEnd().split('\n').slice(-LINES);
    return {previous, text: lines.map((line) => shortened(line, MAX_LINE_LENGTH)).join('\n'), why: 'The log is empty.'};
  } catch (failure) {
    const {status, message} = ApiError.of(failure);
    return {previous, text: '', why: status === FORBIDDEN ? 'Not shown, because you may not get pods/log.' : `Cannot read the log: ${message}`};
  }
}

/** Falls back on the other run. @param {FailingContainer} failing @param {AbortSignal} signal */
async function readLastLines(failing, signal) {
  const first = await readRun(failing, failing.isPrevious, signal);
  const second = first.text || !failing.restarts ? first : await readRun(failing, !failing.isPrevious, signal);
  return {...failing, ...(second.text ? second : first)};
}

/** @param {{failing: FailingContainer}} props */
export function LastLines({failing}) {
  // With one key, the earlier lines stay until the next ones have arrived.
  const {data} = usePoll('log', REFRESH_SECONDS, (signal) => readLastLines(failing, signal), JSON.stringify(failing));
  const {namespace, pod, container, previous, text, why} = data ?? {...failing, previous: failing.isPrevious, text: '', why: 'Loading…'};
  const link = objectHref({resource: 'pods', namespace, name: pod}, 'logs', {container, previous});
  return html`
    <${Panel} title="Last log lines" note="container ${container} of ${pod}${previous ? ', previous run' : ''}"
      tools=${text && html`<a href=${link}>Full log</a>`}>
      ${text ? html`<pre class="code lines" tabindex="0">${text}</pre>` : html`<p class="quiet">${why}</p>`}
    <//>`;
}
