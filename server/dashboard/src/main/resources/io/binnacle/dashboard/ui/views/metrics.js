// The load of the server that the dashboard is connected to.

import {useRef} from 'preact/hooks';
import {json} from '../core/api.js';
import {bytes, duration, rounded, span, tenths, whole} from '../core/format.js';
import {html} from '../core/html.js';
import {usePoll} from '../core/poll.js';
import {href} from '../core/route.js';
import {Chart, SHOWN_SECONDS} from '../parts/chart.js';
import {Definitions, Panel, Table, whenLoaded} from '../parts/common.js';
import {MissingAccess, isAllowed} from './missing-access.js';

/** @import {Loaded} from '../core/poll.js' */
/** @import {Load, Objects, RequestTotal, Status} from '../core/types.js' */
/** @template T @typedef {{time: number, value: T, followsGap: boolean}[]} Samples the oldest first; times in seconds */

const POLL_SECONDS = 3;

/** The number of samples over which a rate is averaged. */
const SMOOTHING = 4;

/** Longer times without a sample are gaps, such as those while the tab was hidden. */
const GAP_SECONDS = 5 * POLL_SECONDS;

/** @template T @param {string} path @param {number} seconds to keep @returns {Loaded<Samples<T>>} */
function useSamples(path, seconds) {
  const failures = useRef(0);
  return usePoll(path, POLL_SECONDS, async (signal, /** @type {Samples<T>} */ previous = []) => {
    const followsFailure = failures.current++ > 0;
    const value = await json(path, {signal});
    failures.current = 0;
    const time = Date.now() / 1000;
    const followsGap = followsFailure || time - (previous.at(-1)?.time ?? time) > GAP_SECONDS;
    return [...previous.filter((sample) => time - sample.time <= seconds), {time, value, followsGap}];
  });
}

/** Returns the newest sample, and the oldest other one of the same process. @param {Samples<Load>} samples */
function endsOf(samples) {
  const {time, value: now} = samples[samples.length - 1];
  const before = samples.slice(0, -1).find(({value}) => value.process.started === now.process.started)?.value;
  return {time, now, before, seconds: now.process.uptimeSeconds - (before?.process.uptimeSeconds ?? 0)};
}

/** @param {Samples<Load>} samples */
function processFigures(samples) {
  const {now: {process, longRunning}, before, seconds} = endsOf(samples);
  const cores = (process.cpuSeconds - (before?.process.cpuSeconds ?? 0)) / seconds;
  const items = [
    ['CPU cores', `${cores.toFixed(2)} of ${process.processors}`],
    ['Java heap', `${bytes(process.heapBytes)} of ${bytes(process.heapLimitBytes)}`],
    ['Watches', whole(longRunning)],
    ['Uptime', span(process.uptimeSeconds)],
  ];
  return html`<${Definitions} style="figures" items=${items} />`;
}

/** @param {Samples<Load>} samples @param {boolean} isStale */
function requestCharts(samples, isStale) {
  const {time, now: {recent, process}} = endsOf(samples);
  const times = recent.successes.map((_, index, all) => time - (all.length - 1 - index) * recent.intervalSeconds);
  // The server also reports the intervals before its startup.
  const rates = [recent.successes, recent.clientErrors, recent.serverErrors].map((counts) =>
    counts.map((count, index) => (time - times[index] > process.uptimeSeconds ? null : count / recent.intervalSeconds)));
  // An interval without requests has no latency.
  const latencies = [recent.medianSeconds, recent.percentile99Seconds].map((all) => all.map((each) => each || null));
  return html`
    <${Chart} title="Requests per second" labels=${['OK', '4xx', '5xx']} data=${[times, ...rates]} format=${rounded} isStale=${isStale} />
    <${Chart} title="Request latency" labels=${['Median', '99th percentile']} data=${[times, ...latencies]} format=${duration} isStale=${isStale} />`;
}

/** Averages over the last samples, but not across a gap. @param {Samples<Status>} samples @param {number} index */
function commitRate(samples, index) {
  const start = samples.findLastIndex(({followsGap, value}, each) => each <= index && (followsGap || value.store.revision === undefined));
  const [earlier, later] = [samples[Math.max(0, start, index - SMOOTHING)], samples[index]];
  const [from, to] = [earlier, later].map(({value}) => value.store.revision);
  return earlier === later || from === undefined || to === undefined ? null : Math.max(0, to - from) / (later.time - earlier.time);
}

/**
 * The lag of a member is unknown without a leader, or if the leader cannot reach it.
 * @param {Status} status @param {string} [name] selects one member
 */
function worstLag({members = [], health}, name) {
  const selected = members.filter((member) => !name || member.name === name);
  return health.leader && selected.length && selected.every(({reachable}) => reachable) ? Math.max(...selected.map(({lag}) => lag)) : null;
}

/** @param {Samples<Status>} samples @param {boolean} isStale */
function storeCharts(samples, isStale) {
  const note = 'since this view was opened';
  const times = samples.map(({time}) => time);
  const commits = samples.map((_, index) => commitRate(samples, index));
  const own = samples.map(({value, followsGap}) => (followsGap ? null : worstLag(value, value.self)));
  const slowest = samples.map(({value, followsGap}) => (followsGap ? null : worstLag(value)));
  return html`
    <${Chart} title="Commits per second" note=${note} labels=${['Commits']} data=${[times, commits]} format=${rounded} isStale=${isStale} />
    ${samples.some(({value}) => (value.members?.length ?? 0) > 1) && html`
      <${Chart} title="Replication lag, log entries" note=${note} labels=${['This member', 'Slowest member']}
        data=${[times, own, slowest]} format=${rounded} isStale=${isStale} />`}`;
}

/** @param {Samples<Load>} samples */
function requestTable(samples) {
  const {now, before, seconds} = endsOf(samples);
  /** @param {RequestTotal} total */
  const nameOf = (total) => `${total.verb} ${total.resource}`;
  const earlier = new Map(before?.requests.map((total) => [nameOf(total), total]));
  const rows = now.requests
    .map((total) => {
      /** @param {'successes' | 'clientErrors' | 'serverErrors' | 'seconds'} field */
      const added = (field) => total[field] - (earlier.get(nameOf(total))?.[field] ?? 0);
      return {total, added, count: added('successes') + added('clientErrors') + added('serverErrors')};
    })
    .filter(({count}) => count > 0)
    .sort((one, other) => other.count - one.count)
    .map(({total, added, count}) => [
      nameOf(total),
      tenths(count / seconds),
      ['WATCH', 'CONNECT'].includes(total.verb) ? '' : tenths((added('seconds') / count) * 1000),
      added('clientErrors') || '',
      added('serverErrors') || '',
    ]);
  return html`<${Table} columns=${['~Request', '#Per second', '#Mean, ms', '#4xx', '#5xx']} rows=${rows} empty="No resource requests" />`;
}

/** @param {Objects} counts */
function objectTable({resources}) {
  const rows = resources
    .filter(({objects}) => objects > 0)
    .sort((one, other) => other.objects - one.objects)
    .map(({group, resource, objects}) => {
      const id = group ? `${resource}.${group}` : resource;
      return [html`<a href=${href(['browse', id], {namespace: ''})}>${id}</a>`, whole(objects)];
    });
  return html`<${Table} columns=${['~Resource', '#Objects']} rows=${rows} empty="No objects" />`;
}

export function Metrics() {
  /** @type {Loaded<Samples<Load>>} */
  const load = useSamples('load', 60);
  /** @type {Loaded<Samples<Status>>} */
  const status = useSamples('status', SHOWN_SECONDS);
  /** @type {Loaded<Objects>} */
  const objects = usePoll('objects', 15, (signal) => json('objects', {signal}));
  const ends = load.data && endsOf(load.data);
  const period = ends && (ends.before ? `in the last ${span(ends.seconds)}` : 'since startup');
  return html`
    <h1 class="unseen">Metrics</h1>
    <${MissingAccess} paths=${{load, status, objects}} />
    ${isAllowed(load) && html`<${Panel} title="Process">${whenLoaded(load, processFigures)}<//>`}
    <div class="pair">${load.data && requestCharts(load.data, !!load.error)}${status.data && storeCharts(status.data, !!status.error)}</div>
    <div class="pair tall">
      ${isAllowed(load) && html`<${Panel} title="Requests" note=${period}>${whenLoaded(load, requestTable)}<//>`}
      ${isAllowed(objects) && html`<${Panel} title="Objects">${whenLoaded(objects, objectTable)}<//>`}
    </div>`;
}
