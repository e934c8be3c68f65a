// A line chart of the last minutes.

import {useEffect, useRef} from 'preact/hooks';
import uPlot from 'uplot';
import {clock} from '../core/format.js';
import {html} from '../core/html.js';
import {Panel} from './common.js';

export const SHOWN_SECONDS = 300;

const HEIGHT = 170;
const LINES = [
  {color: 'accent', dash: []},
  {color: 'warning', dash: [6, 4]},
  {color: 'error', dash: [2, 3]},
];

/** A canvas cannot use CSS variables, so this resolves one in the current theme. @param {HTMLElement} element */
const colorsOf = (element) => (/** @type {string} */ name) => () => {
  element.style.color = `var(--${name})`;
  const {color} = getComputedStyle(element);
  element.style.color = '';
  return color;
};

/** @param {HTMLElement} element @param {string[]} labels @param {(value: number) => string} format */
function createPlot(element, labels, format) {
  const color = colorsOf(element);
  const grid = {stroke: color('line'), width: 1};
  const axis = {stroke: color('quiet'), grid, ticks: grid, font: '11px system-ui, sans-serif'};
  /** @type {uPlot.Options} */
  const options = {
    width: element.clientWidth,
    height: HEIGHT,
    cursor: {y: false, drag: {x: false}},
    scales: {
      x: {range: () => [Date.now() / 1000 - SHOWN_SECONDS, Date.now() / 1000]},
      y: {range: (_plot, _min, max) => [0, max * 1.1 || 1]},
    },
    axes: [
      {...axis, size: 28, space: 80, values: (_, times) => times.map((time) => clock(time * 1000))},
      {...axis, size: 62, values: (_, values) => values.map((value) => format(value))},
    ],
    series: [
      {value: (_, time) => (time === null ? 'now' : clock(time * 1000))},
      ...labels.map((label, index) => ({
        label,
        stroke: color(LINES[index].color),
        dash: LINES[index].dash,
        width: 1.5,
        points: {show: false},
        value: (/** @type {uPlot} */ plot, /** @type {number | null} */ value) => {
          const shown = value ?? (plot.cursor.idx == null ? plot.data[index + 1]?.at(-1) : null);
          return shown == null ? '–' : format(shown);
        },
      })),
    ],
  };
  return new uPlot(options, [[], ...labels.map(() => [])], element);
}

/**
 * @param {object} props
 * @param {string} props.title
 * @param {string} [props.note]
 * @param {string[]} props.labels one for each line
 * @param {uPlot.AlignedData} props.data the times in seconds, then the values of each line; null is a gap
 * @param {(value: number) => string} props.format
 * @param {boolean} props.isStale whether the last values are no longer current
 */
export function Chart({title, note, labels, data, format, isStale}) {
  const container = useRef(/** @type {HTMLElement | null} */ (null));
  const plot = useRef(/** @type {uPlot | null} */ (null));
  useEffect(() => {
    const element = /** @type {HTMLElement} */ (container.current);
    const created = createPlot(element, labels, format);
    plot.current = created;
    const sizes = new ResizeObserver(() => created.setSize({width: element.clientWidth, height: HEIGHT}));
    sizes.observe(element);
    const redraw = () => created.redraw();
    const systemTheme = matchMedia('(prefers-color-scheme: dark)');
    systemTheme.addEventListener('change', redraw);
    const chosenTheme = new MutationObserver(redraw);
    chosenTheme.observe(document.documentElement, {attributeFilter: ['data-theme']});
    return () => {
      sizes.disconnect();
      systemTheme.removeEventListener('change', redraw);
      chosenTheme.disconnect();
      created.destroy();
    };
  }, []);
  useEffect(() => {
    // The legend shows the last point as the value of now.
    const [times, ...lines] = data.map((values) => [...values]);
    const endingInGap = [[...times, Date.now() / 1000], ...lines.map((values) => [...values, null])];
    plot.current?.setData(isStale ? /** @type {uPlot.AlignedData} */ (endingInGap) : data);
  }, [data, isStale]);
  return html`<${Panel} title=${title} note=${isStale ? 'no current data' : note}><div class="chart" ref=${container}></div><//>`;
}
