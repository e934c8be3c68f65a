// JSON with integers above 2^53, which JavaScript's numbers would round.

/** @param {string} text @param {(digits: string) => unknown} asExact */
function parse(text, asExact) {
  /** @param {string} _ @param {unknown} value @param {{source?: string}} [context] */
  const revive = (_, value, {source = ''} = {}) => (/^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? asExact(source) : value);
  return /\d{16}/.test(text) ? JSON.parse(text, revive) : JSON.parse(text);
}

/** Such an integer becomes a string. @param {string} text @returns {any} */
export const parseForDisplay = (text) => parse(text, String);

/** Such an integer becomes a value that only `JSON.stringify` can use. @param {string} text @returns {any} */
export const parseForRewrite = (text) => parse(text, /** @type {any} */ (JSON).rawJSON);

/** @param {string} text */
export const indentedJson = (text) => JSON.stringify(parseForRewrite(text), null, 2);
