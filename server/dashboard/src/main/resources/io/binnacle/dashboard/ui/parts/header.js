// The bar at the top: the cluster and the user, navigation, the cluster's state, the namespace picker and the theme.

import {useEffect, useState} from 'preact/hooks';
import {DISCONNECTED, NOT_FOUND} from '../core/api.js';
import {html} from '../core/html.js';
import {useIdentity} from '../core/identity.js';
import {problemState} from '../core/problems.js';
import {href, setQuery} from '../core/route.js';
import {ClusterLabel} from './cluster-label.js';
import {Badge, Select} from './common.js';
import {PaletteButton} from './palette.js';

/** @import {Kind} from '../core/discovery.js' */
/** @import {Loaded} from '../core/poll.js' */
/** @import {Finding, Namespaces, Problems} from '../core/types.js' */

const VIEWS = [
  ['overview', 'Overview'],
  ['browse', 'Browse'],
  ['cluster', 'Cluster'],
  ['metrics', 'Metrics'],
];
const THEMES = ['auto', 'light', 'dark'];
const THEME_KEY = 'binnacle-theme';

/** No namespace can have this name. */
const OTHER_NAMESPACE = '?';

/** @param {Loaded<Problems>} problems @param {Finding[]} findings @returns {[string, string]} level and text */
function stateOf({data, error}, findings) {
  if (error?.status === NOT_FOUND) return ['warning', 'No such namespace'];
  if (error) return ['error', error.status === DISCONNECTED ? 'Disconnected' : 'Unavailable'];
  if (!data) return ['unknown', 'Loading'];
  return problemState(data, findings);
}

/** @param {{namespace: string, namespaces?: Namespaces}} props */
function NamespacePicker({namespace, namespaces = {all: false, names: []}}) {
  const names = [...new Set([...(namespaces.all || !namespace ? [''] : []), ...namespaces.names, namespace])];
  const options = [...names.map((name) => [name, name || 'All namespaces']), [OTHER_NAMESPACE, 'Other…']];
  /** @param {string} value */
  const pick = (value) => setQuery({namespace: value === OTHER_NAMESPACE ? (prompt('Namespace') ?? namespace) : value});
  return html`<${Select} label="Namespace" value=${namespace} options=${options} onChange=${pick} />`;
}

function ThemePicker() {
  const [theme, setTheme] = useState(localStorage.getItem(THEME_KEY) ?? THEMES[0]);
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    localStorage.setItem(THEME_KEY, theme);
  }, [theme]);
  const next = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length];
  const label = `Theme: ${theme}`;
  return html`<button class="theme" aria-label=${label} title=${label} onClick=${() => setTheme(next)}></button>`;
}

/**
 * @param {{view: string, kinds?: Map<string, Kind>, namespace: string, namespaces?: Namespaces, problems: Loaded<Problems>,
 *   findings: Finding[]}} props
 */
export function Header({view, kinds, namespace, namespaces, problems, findings}) {
  const [level, state] = stateOf(problems, findings);
  const identity = useIdentity();
  // A narrow tab shows only the start of its title.
  const title = identity ? `${identity.cluster} · ${identity.user} · ${state}` : `Binnacle · ${state}`;
  useEffect(() => {
    document.title = title;
  }, [title]);
  return html`
    <header class="top">
      <button class="skip" onClick=${() => document.querySelector('main')?.focus()}>Skip to content</button>
      <${ClusterLabel} />
      <nav aria-label="Views">
        ${VIEWS.map(([id, text]) => html`<a href=${href([id])} aria-current=${id === view ? 'page' : null}>${text}</a>`)}
      </nav>
      <a class="state" href=${href(['overview'])} title=${problems.error?.message}>
        <span role="status"><${Badge} level=${level}>${state}<//></span>
      </a>
      <${PaletteButton} views=${VIEWS} kinds=${kinds} namespace=${namespace} />
      <${NamespacePicker} namespace=${namespace} namespaces=${namespaces} />
      <${ThemePicker} />
    </header>`;
}
