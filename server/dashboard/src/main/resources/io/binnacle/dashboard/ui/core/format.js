// Numbers and times for people.

/** Any JSON value as text. `String` throws for an object with a member `toString`. @param {unknown} value */
export const textOf = (value) => (value && typeof value === 'object' ? JSON.stringify(value) : String(value ?? ''));

/** @param {string} text @param {number} length */
export const shortened = (text, length) => (text.length > length ? `${text.slice(0, length)}…` : text);

/** @param {number} value @param {number} digits */
export const rounded = (value, digits = 3) =>
  value.toLocaleString('en', value >= 10 ** digits ? {maximumFractionDigits: 0} : {maximumSignificantDigits: digits});

/** @param {number} count */
export const whole = (count) => count.toLocaleString('en', {maximumFractionDigits: 0});

/** With one decimal, so that the numbers of a column are aligned. @param {number} value */
export const tenths = (value) => value.toLocaleString('en', {minimumFractionDigits: 1, maximumFractionDigits: 1});

/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${whole(count)} ${noun}${count === 1 ? '' : 's'}`;

/** @param {number} size */
export function bytes(size) {
  const power = Math.min(4, Math.max(0, Math.floor(Math.log2(Math.max(size, 1)) / 10)));
  return `${rounded(size / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds === 0) return '0';
  if (seconds < 0.001) return `${rounded(seconds * 1e6, 2)} µs`;
  return seconds < 1 ? `${rounded(seconds * 1e3)} ms` : `${rounded(seconds)} s`;
}

/** A time span in kubectl's style, such as `5m`. @param {number} seconds */
export function span(seconds) {
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours >= 48) return `${Math.floor(hours / 24)}d`;
  if (hours >= 3) return `${hours}h`;
  return minutes >= 2 ? `${minutes}m` : `${Math.max(0, Math.floor(seconds))}s`;
}

/** @param {string | undefined} time @param {number} now in milliseconds */
export const age = (time, now) => (time ? span((now - Date.parse(time)) / 1000) : '');

/** The local time of day. @param {number | string} time */
export const clock = (time) => new Date(time).toLocaleTimeString('en-GB');

/** A terminal's control sequences, such as those for colors. */
// eslint-disable-next-line no-control-regex
const ESCAPE_SEQUENCE = /\x1b(\[[0-?]*[ -/]*[@-~]|[()][0-~])/g;

/** @param {string} text of a log */
export const withoutColors = (text) => text.replace(ESCAPE_SEQUENCE, '');
