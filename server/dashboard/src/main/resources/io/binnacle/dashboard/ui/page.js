// The dashboard's entry point: loads what all views share, and selects the view for the URL.

import {render} from 'preact';
import {useEffect} from 'preact/hooks';
import {json, withQuery} from './core/api.js';
import {discover} from './core/discovery.js';
import {html} from './core/html.js';
import {IdentityProvider} from './core/identity.js';
import {usePoll} from './core/poll.js';
import {NO_NAMESPACE, setQuery, useRoute} from './core/route.js';
import {keepScrollPositions} from './core/scroll.js';
import {ActionProvider} from './object/actions.js';
import {ObjectPage} from './object/page.js';
import {Empty, whenLoaded} from './parts/common.js';
import {Header} from './parts/header.js';
import {Browse} from './views/browse.js';
import {Cluster} from './views/cluster.js';
import {Metrics} from './views/metrics.js';
import {Overview} from './views/overview.js';

/** @import {Kind} from './core/discovery.js' */
/** @import {Loaded} from './core/poll.js' */
/** @import {Route} from './core/route.js' */
/** @import {Diagnosis, Namespaces, Problems} from './core/types.js' */

/** @param {Route} route @param {Map<string, Kind>} kinds */
function objectView({path, query}, kinds) {
  const [view, resource = 'pods', namespace, name, tab = 'summary'] = path;
  const kind = kinds.get(resource);
  if (!kind) return html`<${Empty}>The server has no resource "${resource}".<//>`;
  if (view === 'browse' || !name) return html`<${Browse} kinds=${kinds} kind=${kind} query=${query} />`;
  const object = {resource, kind: kind.kind, namespace: namespace === NO_NAMESPACE ? '' : namespace, name};
  return html`
    <${ObjectPage} key=${path.slice(0, 4).join('/')} kinds=${kinds} kind=${kind} object=${object} tab=${tab} query=${query} />`;
}

function App() {
  const route = useRoute();
  const [view = 'overview'] = route.path;
  const {namespace = ''} = route.query;

  // A new CRD is found when the user navigates.
  const kinds = usePoll('kinds', 60, discover, route.path.slice(0, 2).join('/'));
  /** @type {Loaded<Namespaces>} */
  const namespaces = usePoll('namespaces', 15, (signal) => json('ui/api/namespaces', {signal}));
  const problemsPath = withQuery('ui/api/problems', {namespace});
  /** @type {Loaded<Problems>} */
  const problems = usePoll(problemsPath, 2, (signal) => json(problemsPath, {signal}));
  /** @type {Loaded<Diagnosis>} */
  const diagnosis = usePoll('doctor', 10, (signal) => json('doctor', {signal}));

  const firstAllowed = namespace || namespaces.data?.all ? undefined : namespaces.data?.names[0];
  useEffect(() => {
    if (firstAllowed) setQuery({namespace: firstAllowed});
  }, [firstAllowed, route]);

  // The problems already include APIServices.
  const findings = (diagnosis.data?.findings ?? []).filter(({check}) => check !== 'api-service');

  function content() {
    switch (view) {
      case 'overview':
        return html`<${Overview} problems=${problems} diagnosis=${diagnosis} findings=${findings} kinds=${kinds.data} namespace=${namespace} />`;
      case 'browse':
      case 'object':
        return whenLoaded(kinds.data ? {data: kinds.data} : kinds, (all) => objectView(route, all));
      case 'cluster':
        return html`<${Cluster} diagnosis=${diagnosis} />`;
      case 'metrics':
        return html`<${Metrics} />`;
      default:
        return html`<${Empty}>This page does not exist.<//>`;
    }
  }

  return html`
    <${Header}
      view=${view === 'object' ? 'browse' : view}
      kinds=${kinds.data}
      namespace=${namespace}
      namespaces=${namespaces.data}
      problems=${problems}
      findings=${findings.filter(({severity}) => severity !== 'info')} />
    <main tabindex="-1">${content()}</main>`;
}

keepScrollPositions();
render(html`<${IdentityProvider}><${ActionProvider}><${App} /><//><//>`, document.body.appendChild(document.createElement('div')));
