// The page `/binnacle/ui`. It reads paths of the server it came from, and writes text only: the names
// and messages of objects are users' own.

/**
 * What the server answers, as far as it is read here. A test looks for each of these names in real answers.
 *
 * `/binnacle/status`
 * @typedef {{node: string, version: string, store: Store, health: Health, self?: string, members?: Member[]}} Status
 * @typedef {{name: string, revision?: number, bytesInUse: number, bytesOnDisk: number, quotaBytes: number,
 *   quotaReached: boolean, commitSeconds: number, fsyncSeconds: number}} Store
 * @typedef {{readable: boolean, writable: boolean, message: string}} Health
 * @typedef {{name: string, role: string, address: string, appliedIndex: number, lag: number,
 *   reachable: boolean}} Member
 *
 * `/binnacle/load`
 * @typedef {{process: Process, recent: Recent, longRunning: number, requests: RequestTotal[]}} Load
 * @typedef {{started: string, uptimeSeconds: number, cpuSeconds: number, processors: number, heapBytes: number,
 *   heapLimitBytes: number}} Process
 * @typedef {{intervalSeconds: number, successes: number[], clientErrors: number[], serverErrors: number[],
 *   medianSeconds: number[], percentile99Seconds: number[]}} Recent the last minutes, a number for each interval
 * @typedef {{verb: string, resource: string, successes: number, clientErrors: number, serverErrors: number,
 *   seconds: number}} RequestTotal since the start of the process
 *
 * `/binnacle/objects`
 * @typedef {{resources: ObjectCount[]}} Objects
 * @typedef {{group: string, resource: string, objects: number}} ObjectCount
 *
 * `/api/v1/events`
 * @typedef {{metadata: Metadata, involvedObject: Reference, type?: string, reason?: string, message?: string,
 *   count?: number, lastTimestamp?: string, eventTime?: string, series?: Series}} ClusterEvent
 * @typedef {{uid: string, creationTimestamp: string}} Metadata
 * @typedef {{kind?: string, namespace?: string, name?: string}} Reference
 * @typedef {{count: number, lastObservedTime: string}} Series
 */

/**
 * A line of a table: its cells, and what tells it from the others.
 * @typedef {{key: string, cells: (string | {text: string, look: string})[]}} Row
 */

const SHOWN_SECONDS = 300;
const STATUS_SECONDS = 3;
const LOAD_SECONDS = 5;
const OBJECTS_SECONDS = 15;
const REFUSED_SECONDS = 30;
const TIMEOUT_MILLIS = 8000;

const FORBIDDEN = 403;
const GONE = 410;

const main = /** @type {HTMLElement} */ (document.querySelector('main'));

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {number} seconds */
const sleep = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

// Figures and their units

/** @param {number} value @param {number} digits */
const rounded = (value, digits = 3) =>
  value.toLocaleString('en', value >= 10 ** digits ? {maximumFractionDigits: 0} : {maximumSignificantDigits: digits});

/** @param {number} count */
const whole = (count) => count.toLocaleString('en', {maximumFractionDigits: 0});

/** With one decimal, so that the numbers of a column are aligned. @param {number} value */
const tenths = (value) => value.toLocaleString('en', {minimumFractionDigits: 1, maximumFractionDigits: 1});

/** @param {number} size */
function bytes(size) {
  const power = Math.min(4, Math.max(0, Math.floor(Math.log2(Math.max(size, 1)) / 10)));
  return `${rounded(size / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** @param {number} seconds */
function duration(seconds) {
  if (seconds === 0) return '–';
  if (seconds < 0.001) return `${rounded(seconds * 1e6, 2)} µs`;
  return seconds < 1 ? `${rounded(seconds * 1e3)} ms` : `${rounded(seconds)} s`;
}

/** @param {number} seconds */
function age(seconds) {
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours >= 48) return `${Math.floor(hours / 24)} days ${hours % 24} h`;
  if (hours >= 1) return `${hours} h ${minutes % 60} min`;
  return minutes >= 1 ? `${minutes} min` : `${Math.floor(seconds)} s`;
}

/** @param {number | string} time */
const clock = (time) => new Date(time).toLocaleTimeString('en-GB');

// Writing into the page, where only changes touch it: what the reader has selected stays selected

/** @param {Element} target @param {string} text */
function write(target, text) {
  if (target.textContent !== text) target.textContent = text;
}

/** @param {string} id @param {Row[]} rows @param {string} empty what to say when there are none */
function fill(id, rows, empty) {
  const body = /** @type {HTMLTableElement} */ (element(id)).tBodies[0];
  const headings = [.../** @type {HTMLTableElement} */ (element(id)).rows[0].cells];
  const shown = rows.length ? rows : [{key: '', cells: [{text: empty, look: 'empty'}]}];
  const present = new Map([...body.rows].map((row) => [row.dataset.key, row]));
  shown.forEach((row, index) => {
    const line = present.get(row.key) ?? document.createElement('tr');
    present.delete(row.key);
    line.dataset.key = row.key;
    row.cells.forEach((cell, column) => {
      const place = line.cells[column] ?? line.insertCell();
      const {text, look} = typeof cell === 'string' ? {text: cell, look: ''} : cell;
      write(place, text);
      place.className = `${headings[column].className} ${look}`.trim();
      if (!rows.length) place.colSpan = headings.length;
    });
    if (body.rows[index] !== line) body.insertBefore(line, body.rows[index] ?? null);
  });
  for (const gone of present.values()) gone.remove();
}

/** The last minutes of some figures, each a line of a drawing. */
class Chart {
  /**
   * @param {string} id of the section
   * @param {(value: number) => string} format
   * @param {number} [lowest] makes the scale logarithmic from here
   */
  constructor(id, format, lowest = 0) {
    this.format = format;
    this.lowest = lowest;
    const section = element(id);
    this.drawing = /** @type {SVGElement} */ (section.querySelector('svg'));
    this.lines = [...section.querySelectorAll('path')];
    this.scale = [...section.querySelectorAll('span')];
    this.legend = [...section.querySelectorAll('li')];
  }

  /** @param {{age: number, values: number[]}[]} points the oldest first; age in seconds; NaN is a gap */
  draw(points) {
    const known = points.flatMap(({values}) => values).filter((value) => !Number.isNaN(value));
    const limit = niceAbove(Math.max(this.lowest * 10, ...known));
    this.lines.forEach((line, index) => {
      const values = points.map((point) => ({age: point.age, value: point.values[index]}));
      line.setAttribute('d', this.path(values, limit));
      const last = values.at(-1)?.value ?? NaN;
      write(this.legend[index].children[0], Number.isNaN(last) ? '–' : this.format(last));
    });
    write(this.scale[0], this.format(limit));
    write(this.scale[1], this.lowest ? this.format(this.lowest) : '0');
    this.drawing.setAttribute('aria-label', this.legend.map((item) => item.textContent).join(', '));
  }

  /** @param {{age: number, value: number}[]} points @param {number} limit the top of the scale */
  path(points, limit) {
    let path = '';
    let inLine = false;
    for (const {age, value} of points) {
      const height = this.lowest ? Math.log(value / this.lowest) / Math.log(limit / this.lowest) : value / limit;
      const place = `${(1 - age / SHOWN_SECONDS).toFixed(4)} ${(1 - Math.max(0, height)).toFixed(4)}`;
      // A point that stands alone is a line to itself.
      if (!Number.isNaN(value)) path += inLine ? `L${place}` : `M${place}L${place}`;
      inLine = !Number.isNaN(value);
    }
    return path;
  }
}

/** The next of 1, 2, 5, 10, 20, ... @param {number} value */
function niceAbove(value) {
  const power = 10 ** Math.floor(Math.log10(value || 1));
  return ([1, 2, 5].find((step) => step * power >= value) ?? 10) * power;
}

// Reading from the server

/** What the server answers instead of a success. */
class Failure extends Error {
  /** @param {number} status @param {string} message */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** @param {string} path @param {AbortSignal} signal */
async function request(path, signal) {
  const response = await fetch(path, {signal, headers: {Accept: 'application/json'}});
  if (response.ok) return response;
  const text = await response.text();
  // Else the answer is a proxy's, which did not reach the server.
  if (!response.headers.get('Content-Type')?.startsWith('application/json')) throw new Error(text.slice(0, 200));
  throw new Failure(response.status, JSON.parse(text).message);
}

const isWatched = () => !document.hidden && element('pause').ariaPressed !== 'true';

/** Ends when the page is seen and not paused. */
async function watched() {
  while (!isWatched()) await sleep(0.3);
}

/**
 * Says why there is nothing from a source, in the place of its figures.
 * @param {string} source @param {string} reason empty when there is something
 */
function explain(source, reason) {
  for (const section of document.querySelectorAll(`[data-source="${source}"]`)) {
    const note = section.querySelector('.note') ?? section.appendChild(document.createElement('p'));
    note.className = 'note';
    write(note, reason);
    section.classList.toggle('absent', reason !== '');
  }
}

/** @param {string} text @param {'good' | 'warning' | 'bad'} look */
function showState(text, look) {
  write(element('state'), text);
  element('state').className = look;
  document.title = `${text.split(/[:,]/)[0]} · Binnacle`;
}

/** The sources that have not been read yet. */
const unread = new Set(['status', 'load', 'objects']);
let answered = Date.now();

/** Says why the server was not reached. @param {unknown} error */
function reasonOf(error) {
  if (error instanceof DOMException && error.name === 'TimeoutError') return 'the request timed out';
  if (error instanceof TypeError) return 'cannot connect to the server';
  return error instanceof Error ? error.message : String(error);
}

/**
 * Reads a source again and again while the page is seen, whatever fails.
 * @param {string} source @param {number} seconds between two reads @param {() => Promise<void>} read
 */
async function repeat(source, seconds, read) {
  for (;;) {
    await watched();
    let pause = seconds;
    let lost = '';
    try {
      await read();
      explain(source, '');
    } catch (error) {
      if (!(error instanceof Failure)) {
        lost = reasonOf(error);
      } else if (error.status === FORBIDDEN) {
        explain(source, `Access denied: ${error.message}`);
        pause = REFUSED_SECONDS;
      } else {
        explain(source, `Unavailable: ${error.message}`);
      }
      if (source === 'status' && !lost) {
        const refused = pause !== seconds;
        showState(refused ? 'Connected' : 'Not ready', refused ? 'good' : 'warning');
        main.classList.add('alone');
      }
    }
    if (lost) showState(`Disconnected since ${clock(answered)}: ${lost}`, 'bad');
    else answered = Date.now();
    main.classList.toggle('stale', lost !== '');
    unread.delete(source);
    main.classList.toggle('loading', unread.size > 0);
    await sleep(pause);
  }
}

/** @template T @param {string} path @returns {Promise<T>} */
const json = async (path) => (await request(path, AbortSignal.timeout(TIMEOUT_MILLIS))).json();

// The store and its members

const commits = new Chart('commits', rounded);
const lag = new Chart('lag', whole);

/** Over how many samples a rate is the mean. */
const SMOOTHED_SAMPLES = 4;

/** @type {{time: number, revision: number, lags: number[]}[]} the last minutes, the oldest first */
let samples = [];

async function readStatus() {
  /** @type {Status} */
  const status = await json('status');
  const {store, members = []} = status;
  write(element('server'), `${status.node}, version ${status.version}, store ${store.name}`);
  main.classList.toggle('alone', !status.members);
  showHealth(status);
  fill('members', members.map((member) => memberRow(member, status.self)), 'Unknown without a leader');
  if (store.revision === undefined) return;
  write(element('revision'), whole(store.revision));
  write(element('data'), `${bytes(store.bytesInUse)}${store.quotaBytes ? ` of ${bytes(store.quotaBytes)}` : ''}`);
  write(element('disk'), bytes(store.bytesOnDisk));
  write(element('commit'), duration(store.commitSeconds));
  write(element('fsync'), duration(store.fsyncSeconds));

  const time = performance.now() / 1000;
  const lags = members.filter((member) => member.reachable).map((member) => member.lag);
  const own = members.find((member) => member.name === status.self)?.lag ?? 0;
  samples.push({time, revision: store.revision, lags: [own, Math.max(0, ...lags)]});
  samples = samples.filter((sample) => time - sample.time <= SHOWN_SECONDS);
  lag.draw(samples.map((sample) => ({age: time - sample.time, values: sample.lags})));
  commits.draw(
    samples.slice(1).map((sample, index) => {
      const before = samples[Math.max(0, index + 1 - SMOOTHED_SAMPLES)];
      const rate = Math.max(0, sample.revision - before.revision) / (sample.time - before.time);
      return {age: time - sample.time, values: [rate]};
    }),
  );
}

/** @param {Status} status */
function showHealth({health, store, members = []}) {
  const lost = members.filter((member) => !member.reachable).map((member) => member.name);
  const reason = health.message ? `: ${health.message}` : '';
  if (!health.readable) showState(`Not ready${reason}`, 'bad');
  else if (!health.writable) showState(`Not accepting writes${reason}`, 'bad');
  else if (store.quotaReached) showState('Full: the storage quota is reached', 'bad');
  else if (lost.length) showState(`Serving, ${lost.join(' and ')} unreachable`, 'warning');
  else showState('Serving', 'good');
}

/** @param {Member} member @param {string} [self] @returns {Row} */
function memberRow(member, self) {
  const {name, role, address, reachable} = member;
  return {
    key: name,
    cells: [
      name === self ? `${name} (this member)` : name,
      {text: role, look: role === 'leader' ? 'strong' : ''},
      reachable ? {text: 'reachable', look: 'good'} : {text: 'unreachable', look: 'bad'},
      reachable ? whole(member.lag) : '',
      reachable ? whole(member.appliedIndex) : '',
      address,
    ],
  };
}

// Requests and the process

const rates = new Chart('rates', rounded);
const latencies = new Chart('latencies', duration, 0.0001);

/** @type {Load[]} the last minute of one process, the oldest first */
let loads = [];

async function readLoad() {
  /** @type {Load} */
  const load = await json('load');
  const {process, recent} = load;
  loads = [...loads, load]
    .filter((earlier) => earlier.process.started === process.started)
    .slice(-1 - 60 / LOAD_SECONDS);
  const before = loads.at(-2)?.process ?? {cpuSeconds: 0, uptimeSeconds: 0};
  const busy = (process.cpuSeconds - before.cpuSeconds) / (process.uptimeSeconds - before.uptimeSeconds);
  write(element('cpu'), `${busy.toFixed(2)} of ${process.processors}`);
  write(element('heap'), `${bytes(process.heapBytes)} of ${bytes(process.heapLimitBytes)}`);
  write(element('watches'), whole(load.longRunning));
  write(element('uptime'), age(process.uptimeSeconds));

  /** @param {number[][]} columns @param {number} unit */
  const points = (columns, unit) =>
    columns[0].map((_, index) => ({
      age: (columns[0].length - 1 - index) * recent.intervalSeconds,
      values: columns.map((column) => column[index] / unit),
    }));
  rates.draw(points([recent.successes, recent.clientErrors, recent.serverErrors], recent.intervalSeconds));
  latencies.draw(points([recent.medianSeconds, recent.percentile99Seconds].map(withGaps), 1));
  showRequests(load, loads.length > 1 ? loads[0] : undefined);
}

/** An interval without requests has no durations. @param {number[]} durations */
const withGaps = (durations) => durations.map((seconds) => seconds || NaN);

/** @param {Load} now @param {Load} [before] from where to count; else from the start of the process */
function showRequests(now, before) {
  const seconds = now.process.uptimeSeconds - (before?.process.uptimeSeconds ?? 0);
  write(element('window'), before ? `in the last ${Math.round(seconds)} seconds` : 'since startup');
  /** @param {RequestTotal} total */
  const keyOf = (total) => `${total.verb} ${total.resource}`;
  const earlier = new Map(before?.requests.map((total) => [keyOf(total), total]));
  const kinds = now.requests.map((total) => {
    const old = earlier.get(keyOf(total));
    const clientErrors = total.clientErrors - (old?.clientErrors ?? 0);
    const serverErrors = total.serverErrors - (old?.serverErrors ?? 0);
    const count = total.successes - (old?.successes ?? 0) + clientErrors + serverErrors;
    return {key: keyOf(total), count, clientErrors, serverErrors, mean: (total.seconds - (old?.seconds ?? 0)) / count};
  });
  fill(
    'requests',
    kinds
      .filter((kind) => kind.count > 0)
      .sort((one, other) => other.count - one.count)
      .map((kind) => ({
        key: kind.key,
        cells: [
          kind.key,
          tenths(kind.count / seconds),
          /^(WATCH|CONNECT) /.test(kind.key) ? '' : tenths(kind.mean * 1000),
          {text: kind.clientErrors ? whole(kind.clientErrors) : '', look: 'warning'},
          {text: kind.serverErrors ? whole(kind.serverErrors) : '', look: 'bad'},
        ],
      })),
    'No resource requests',
  );
}

async function readObjects() {
  /** @type {Objects} */
  const {resources} = await json('objects');
  const total = resources.reduce((sum, {objects}) => sum + objects, 0);
  write(element('total'), `${whole(total)} total`);
  fill(
    'objects',
    resources
      .filter(({objects}) => objects > 0)
      .sort((one, other) => other.objects - one.objects)
      .map(({group, resource, objects}) => {
        const name = group ? `${resource}.${group}` : resource;
        return {key: name, cells: [name, whole(objects)]};
      }),
    'No objects',
  );
}

// Events

/** How many Events are kept, and how many of the last revisions are searched for them at first. */
const MOST_EVENTS = 200;
const SEARCHED_REVISIONS = 5000;

/** @type {Map<string, ClusterEvent>} */
const events = new Map();

/** @param {ClusterEvent} event */
const timeOf = (event) =>
  Date.parse(
    event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp,
  );

function showEvents() {
  const newest = [...events.values()].sort((one, other) => timeOf(other) - timeOf(one));
  newest.splice(MOST_EVENTS).forEach((event) => events.delete(event.metadata.uid));
  const words = /** @type {HTMLInputElement} */ (element('filter')).value.toLowerCase().split(/\s+/);
  const onlyWarnings = /** @type {HTMLInputElement} */ (element('warnings')).checked;
  const rows = newest
    .filter((event) => !onlyWarnings || event.type === 'Warning')
    .map((event) => {
      const {kind = '', namespace, name = ''} = event.involvedObject;
      const count = event.series?.count ?? event.count ?? 1;
      return {
        key: event.metadata.uid,
        cells: [
          clock(timeOf(event)),
          {text: event.type ?? '', look: event.type === 'Warning' ? 'warning' : ''},
          event.reason ?? '',
          `${kind} ${namespace ? `${namespace}/` : ''}${name}`,
          event.message ?? '',
          count > 1 ? whole(count) : '',
        ],
      };
    })
    .filter(({cells}) => {
      const text = cells.map((cell) => (typeof cell === 'string' ? cell : cell.text)).join(' ').toLowerCase();
      return words.every((word) => text.includes(word));
    });
  fill('events', rows, events.size ? 'No matching events' : 'No events');
}

/**
 * Watches the Events until the watch ends. First come some of those that exist, and all of the last
 * revisions: a resourceVersion of this server is a revision of its store.
 */
async function watchEvents() {
  const path = '../api/v1/events';
  /** @type {{metadata: {resourceVersion: string}, items: ClusterEvent[]}} */
  const list = await json(`${path}?limit=${MOST_EVENTS}`);
  list.items.forEach((event) => events.set(event.metadata.uid, event));
  explain('events', '');
  showEvents();
  const now = Number(list.metadata.resourceVersion);
  if (!(await watchFrom(path, Math.max(1, now - SEARCHED_REVISIONS)))) await watchFrom(path, now);
}

/**
 * @param {string} path @param {number} revision
 * @returns {Promise<boolean>} whether the server still had the revision
 */
async function watchFrom(path, revision) {
  const ending = new AbortController();
  const response = await request(`${path}?watch=true&resourceVersion=${revision}`, ending.signal);
  const reader = /** @type {ReadableStream<Uint8Array>} */ (response.body).getReader();
  const decoder = new TextDecoder();
  let text = '';
  // A browser has few connections to an address: a tab that nobody sees must not keep one.
  const endUnlessWatched = () => {
    if (!isWatched()) ending.abort();
  };
  document.addEventListener('visibilitychange', endUnlessWatched, {signal: ending.signal});
  element('pause').addEventListener('click', endUnlessWatched, {signal: ending.signal});
  endUnlessWatched();
  try {
    for (;;) {
      // A connection that breaks ends the watch as well. Whether the server is lost, the others find out.
      const {done, value} = await reader.read().catch(() => ({done: true, value: undefined}));
      if (done) return true;
      const lines = (text + decoder.decode(value, {stream: true})).split('\n');
      text = lines.pop() ?? '';
      for (const line of lines) {
        const {type, object} = JSON.parse(line);
        if (type === 'ERROR') return object.code !== GONE;
        if (type !== 'DELETED') events.set(object.metadata.uid, object);
      }
      showEvents();
    }
  } finally {
    ending.abort();
  }
}

element('pause').addEventListener('click', () => {
  const paused = element('pause').ariaPressed !== 'true';
  element('pause').ariaPressed = String(paused);
  write(element('pause'), paused ? 'Paused' : 'Pause');
});
element('filter').addEventListener('input', showEvents);
element('warnings').addEventListener('change', showEvents);
element('filter').closest('form')?.addEventListener('submit', (submission) => submission.preventDefault());

repeat('status', STATUS_SECONDS, readStatus);
repeat('load', LOAD_SECONDS, readLoad);
repeat('objects', OBJECTS_SECONDS, readObjects);
repeat('events', STATUS_SECONDS, watchEvents);
