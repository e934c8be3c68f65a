// Back and Forward return to the scroll position. The browser restores only that of the document, which never scrolls.

const SCROLLERS = ['main', '.virtual', '.kinds'];

/** A view can be scrolled only when its content has arrived. */
const LOADING_MILLIS = 10_000;
const USER_INPUT = ['wheel', 'keydown', 'pointerdown'];

/** Identifies the current entry of the browser's history. */
function entryId() {
  if (!history.state) history.replaceState(Math.random(), '');
  return history.state;
}

/** @param {string} selector @param {number} top @param {AbortSignal} signal */
function scrollWhenLoaded(selector, top, signal) {
  requestAnimationFrame(() => {
    if (signal.aborted) return;
    const element = document.querySelector(selector);
    element?.scrollTo({top});
    if (!element || Math.abs(element.scrollTop - top) > 1) scrollWhenLoaded(selector, top, signal);
  });
}

/** Must be called before the first view is rendered, so that its listener still finds the view that the user leaves. */
export function keepScrollPositions() {
  /** @type {Map<number, number[]>} */
  const positions = new Map();
  let shown = entryId();
  let restoring = new AbortController();
  for (const type of USER_INPUT) addEventListener(type, () => restoring.abort(), {passive: true});
  addEventListener('hashchange', () => {
    positions.set(shown, SCROLLERS.map((selector) => document.querySelector(selector)?.scrollTop ?? 0));
    shown = entryId();
    restoring.abort();
    restoring = new AbortController();
    const signal = AbortSignal.any([restoring.signal, AbortSignal.timeout(LOADING_MILLIS)]);
    positions.get(shown)?.forEach((top, index) => top > 0 && scrollWhenLoaded(SCROLLERS[index], top, signal));
  });
}
