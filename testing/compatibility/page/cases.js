// What users do in the dashboard. Each case gets a new page that shows the overview.

import assert from 'node:assert/strict';
import {DEPLOYMENTS, HOSTILE, MANY, SECRET_VALUES, deployment, kubectlProxy, start} from './cluster.js';

const region = (page, name) => page.getByRole('region', {name, exact: true});
const link = (scope, name) => scope.getByRole('link', {name, exact: typeof name === 'string'});
const button = (scope, name) => scope.getByRole('button', {name, exact: true});
const tab = (page, name) => link(page.getByRole('navigation', {name: 'Object'}), name).click();
const row = (page, text) => page.getByRole('row').filter({hasText: text});
const gone = (locator) => locator.waitFor({state: 'detached'});
const text = (page) => page.locator('body').innerText();

export const cases = {
  async 'the cause of a crash loop is two clicks from the overview'({page, screenshot}) {
    const problem = region(page, 'Pods').getByRole('listitem').filter({hasText: 'CrashLoopBackOff'});
    await problem.filter({hasText: 'exited with code 3'}).filter({hasText: /\d+ restart/}).waitFor();
    await region(page, 'Workloads').getByRole('listitem').filter({hasText: 'search'}).getByText('0/1 ready').waitFor();
    await page.getByRole('status').getByText(/\d+ problems/).waitFor();
    await screenshot('overview');
    await link(region(page, 'Pods'), /^checkout-/).click();
    await region(page, 'Containers').getByText('Error, exit code 3').first().waitFor();
    await region(page, 'Events').getByText('BackOff', {exact: true}).waitFor();
    await screenshot('summary');
    await tab(page, 'Logs');
    await page.getByRole('log').getByText('panic: cannot reach the database').waitFor();
    await screenshot('logs');
  },

  async 'the cause of a Pending Pod is one click from the overview'({page}) {
    await link(region(page, 'Pods'), /^reports-/).click();
    await row(page, 'PodScheduled').getByText(/Insufficient cpu/).waitFor();
    await row(page, 'FailedScheduling').first().waitFor();
  },

  async 'a list has the columns of kubectl, filters and live updates'({page, api, open, screenshot}) {
    await open('browse/pods');
    await row(page, 'search-').getByText('ImagePullBackOff').waitFor();
    assert.deepEqual(await page.locator('th').allInnerTexts(), ['Namespace', 'Name', 'Ready', 'Status', 'Restarts', 'Age']);
    await screenshot('browse');
    await page.getByLabel('Namespace').selectOption('shop');
    await gone(row(page, 'notes-'));
    await page.getByLabel('Label selector').fill('app in (web, live)');
    await gone(row(page, 'search-'));
    await page.reload();
    await row(page, 'web-').first().waitFor();
    assert.equal(await row(page, 'search-').count(), 0);
    await api.create(DEPLOYMENTS, deployment('live', 1));
    await row(page, 'live-').getByText('Running').waitFor();
    await api.send('DELETE', `${DEPLOYMENTS}/live`);
    await gone(row(page, 'live-'));
    await page.getByLabel('Label selector').fill('app in (');
    await page.getByRole('alert').getByText(/unable to parse requirement/).waitFor();
  },

  async 'a long list is loaded in pages and renders only what is in view'({page, api, open}) {
    await open('browse/configmaps?namespace=many');
    await region(page, 'ConfigMaps').getByText((MANY + 1).toLocaleString('en')).waitFor();
    await api.send('DELETE', '/api/v1/namespaces/many/configmaps/item-1298');
    await page.waitForFunction(() => {
      const list = document.querySelector('.virtual');
      list.scrollTo(0, list.scrollHeight);
      return list.textContent.includes('item-1299');
    });
    await gone(row(page, 'item-1298'));
    assert.ok((await page.getByRole('row').count()) < 100);
    await page.keyboard.press('/');
    await page.keyboard.type('-077');
    await region(page, 'ConfigMaps').getByText('10', {exact: true}).waitFor();
    await link(page, 'item-0770').focus();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', {name: 'item-0771'}).waitFor();
  },

  async 'custom resources have their columns and health, whatever their shape'({page, api, open}) {
    const version = {
      name: 'v1',
      served: true,
      storage: true,
      schema: {openAPIV3Schema: {type: 'object', 'x-kubernetes-preserve-unknown-fields': true}},
      additionalPrinterColumns: [{name: 'Engine', type: 'string', jsonPath: '.spec.engine'}],
    };
    await api.create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: {name: 'databases.example.com'},
      spec: {group: 'example.com', scope: 'Namespaced', names: {plural: 'databases', kind: 'Database'}, versions: [version]},
    });
    await page.waitForFunction(async () => (await fetch('../apis/example.com/v1/databases')).ok);
    await api.create('/apis/example.com/v1/namespaces/shop/databases', {
      apiVersion: 'example.com/v1',
      kind: 'Database',
      metadata: {name: 'orders'},
      spec: {engine: 'postgres'},
      status: {conditions: [{type: 'Ready', status: 'False', reason: 'NoVolume', message: 'the volume is not bound'}]},
    });
    await region(page, 'Other objects').getByText('the volume is not bound').waitFor();
    await link(page, 'Browse').click();
    await page.getByLabel('Find a kind').fill('datab');
    await link(page, 'Databases').click();
    await row(page, 'orders').getByText('postgres').waitFor();

    const forged = {constructor: null, type: 'img', props: {src: 'x'}};
    await api.patch('/apis/example.com/v1/namespaces/shop/databases/orders', {
      spec: {containers: [{name: forged}]},
      status: {conditions: [{type: {toString: 1}, message: forged}]},
    });
    await open('object/databases.example.com/shop/orders');
    await row(page, '{"toString":1}').waitFor();
    await open('object/databases.example.com/shop/orders/logs');
    await page.getByText('This tab does not exist').waitFor();
  },

  async 'the graph leads from a Deployment to its nodes'({page, open, screenshot}) {
    await open('object/deployments.apps/shop/web/graph');
    await link(page, /^Pod.*Running/).nth(2).waitFor();
    await link(page, /^ReplicaSet.*3\/3 ready/).waitFor();
    await link(page, /^Node.*Ready/).first().waitFor();
    await screenshot('graph');
    await link(page, /^Pod.*Running/).first().click();
    await page.getByRole('heading', {name: /^web-\w+-/}).waitFor();
    await link(page, /^Deployment.*web/).waitFor();
  },

  async 'the chain shows live what a change sets off, and the history shows its diff'({page, api, open, screenshot}) {
    await api.create(DEPLOYMENTS, deployment('cart', 1));
    await open('object/deployments.apps/shop/cart/chain');
    const step = (pattern) => page.getByRole('listitem').filter({hasText: pattern}).first().waitFor();
    await step(/deploy-script.*created Deployment cart/);
    await step(/hollow-nodes.*updated Pod.*Running/);
    const containers = [{name: 'cart', image: 'example.com/cart:1.5'}];
    await api.patch(`${DEPLOYMENTS}/cart`, {spec: {template: {spec: {containers}}}});
    await step(/deploy-script.*updated Deployment cart.*cart:1.5/);
    await step(/kube-controller-manager.*created ReplicaSet.*for Deployment cart/);
    await step(/created Pod.*for ReplicaSet cart-/);
    await step(/default-scheduler.*bound Pod.*to hollow-/);
    await step(/deleted Pod/);
    await screenshot('chain');
    await tab(page, 'History');
    await step(/modified by deploy-script.*containers\[name=cart\].image.*cart:1.4.*cart:1.5/);
    await page.getByText('This is the complete history').waitFor();
    await screenshot('history');
    await page.getByLabel('Hide status updates').check();
    await gone(page.getByText('(status)').first());
  },

  async 'scale, restart, edit and delete ask first'({page, api, open, screenshot}) {
    const path = `${DEPLOYMENTS}/mailer`;
    const dialog = page.getByRole('dialog');
    await api.create(DEPLOYMENTS, deployment('mailer', 1));
    await open('object/deployments.apps/shop/mailer/yaml');
    await button(page, 'Scale').click();
    await dialog.getByLabel('Replicas').fill('2');
    await button(dialog, 'Scale').click();
    await page.getByRole('heading', {name: '2/2 ready'}).waitFor();
    await screenshot('yaml');

    await button(page, 'Edit').click();
    const yaml = await dialog.getByLabel('YAML').inputValue();
    await dialog.getByLabel('YAML').fill(yaml.replace('replicas: 2', 'replics: 2'));
    await button(dialog, 'Preview changes').click();
    await dialog.getByRole('alert').getByText('unknown field "spec.replics"').waitFor();
    await dialog.getByLabel('YAML').fill(yaml.replace('mailer:1.4', 'mailer:2.0'));
    await api.patch(`${path}/status`, {status: {collisionCount: 1}});
    await button(dialog, 'Preview changes').click();
    await dialog.locator('ins', {hasText: 'mailer:2.0'}).waitFor();
    await screenshot('edit');
    assert.match((await api.get(path)).spec.template.spec.containers[0].image, /1\.4$/);
    await button(dialog, 'Apply').click();
    await gone(dialog);
    assert.match((await api.get(path)).spec.template.spec.containers[0].image, /2\.0$/);

    await button(page, 'Restart').click();
    await button(dialog, 'Restart').click();
    await page.getByText('kubectl.kubernetes.io/restartedAt').waitFor();

    await button(page, 'Delete').click();
    await page.keyboard.press('Escape');
    await gone(dialog);
    await button(page, 'Delete').click();
    await screenshot('delete');
    await button(dialog, 'Delete').click();
    await page.getByText('This Deployment does not exist').waitFor();
    await tab(page, 'History');
    await page.getByText('deleted', {exact: true}).waitFor();
  },

  async 'an edit does not overwrite a change by somebody else'({page, api, open}) {
    const path = '/api/v1/namespaces/shop/configmaps';
    await api.create(path, {metadata: {name: 'contested'}, data: {owner: 'nobody'}});
    await open('object/configmaps/shop/contested');
    await button(page, 'Edit').click();
    await page.getByRole('dialog').getByLabel('YAML').waitFor();
    await api.patch(`${path}/contested`, {data: {owner: 'somebody'}});
    await button(page, 'Preview changes').click();
    await page.getByRole('alert').getByText('the object has been modified').waitFor();
  },

  async 'the values of a Secret are hidden until asked for'({page, api, open, screenshot}) {
    const path = '/api/v1/namespaces/shop/secrets';
    const applied = (password) => ({
      metadata: {name: 'db', annotations: {'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({password})}},
      stringData: {password},
    });
    await api.create(path, applied(SECRET_VALUES[0]));
    await api.patch(`${path}/db`, applied(SECRET_VALUES[1]));
    for (const view of ['summary', 'yaml', 'chain', 'history']) {
      await open(`object/secrets/shop/db/${view}`);
      await page.getByText('(hidden').first().waitFor({state: 'attached'});
      const content = await page.content();
      for (const value of SECRET_VALUES) assert.ok(!content.includes(value) && !content.includes(btoa(value)), view);
    }
    await screenshot('secret');
    await page.getByLabel('Show values').check();
    await page.locator('del', {hasText: btoa(SECRET_VALUES[0])}).waitFor();
    await tab(page, 'Summary');
    await region(page, 'Data').getByText(SECRET_VALUES[1]).waitFor();
  },

  async 'text from objects stays text'({page, api, open}) {
    const annotations = {note: HOSTILE, 'binnacle.io/logs': HOSTILE};
    const pods = '/api/v1/namespaces/default/pods';
    await api.create(pods, {metadata: {name: 'hostile', annotations}, spec: {containers: [{name: 'c', image: 'c'}]}});
    await api.create('/api/v1/namespaces/default/events', {
      metadata: {name: 'hostile'},
      involvedObject: {kind: 'Pod', namespace: 'default', name: 'hostile'},
      message: HOSTILE,
    });
    for (const view of ['summary', 'yaml', 'events', 'logs', 'history']) {
      await open(`object/pods/default/hostile/${view}`);
      await page.getByText('<img src=x onerror=alert(1)>').first().waitFor({state: 'attached'});
      assert.equal(await page.locator('main img, main script').count(), 0);
    }
    const name = '<img src=x onerror=alert(1)> ?a=b#c,d';
    await api.create('/apis/rbac.authorization.k8s.io/v1/clusterroles', {metadata: {name}});
    await open('browse/clusterroles.rbac.authorization.k8s.io?search=img');
    await link(page, name).click();
    await page.getByRole('heading', {name}).waitFor();
    await region(page, 'Events').getByText('No Events').waitFor();
    await open('object/pods/shop/..');
    await page.getByRole('alert').getByText('".." is not a valid name').waitFor();
    assert.equal(await button(page, 'Delete').count(), 0);
    await api.send('DELETE', `${pods}/hostile`);
  },

  async 'a user with one namespace learns nothing about the others'({page, kubeconfig, screenshot}) {
    const address = await kubectlProxy(kubeconfig, '--as=jane');
    await page.goto(`${address}/binnacle/ui`);
    await link(region(page, 'Pods'), /^notes-/).waitFor();
    assert.deepEqual(await page.getByLabel('Namespace').locator('option').allInnerTexts(), ['team', 'Other…']);
    assert.doesNotMatch(await text(page), /shop|checkout/);
    await screenshot('one-namespace');
    await link(region(page, 'Workloads'), 'notes').click();
    await tab(page, 'Graph');
    await link(page, /^Node.*missing or forbidden/).waitFor();
    await button(page, 'Delete').click();
    await button(page.getByRole('dialog'), 'Delete').click();
    await page.getByRole('alert').getByText('User "jane" cannot delete').waitFor();
    for (const view of ['browse/pods?namespace=shop', 'object/deployments.apps/shop/web/history', 'cluster']) {
      await page.goto(`${address}/binnacle/ui#/${view}`);
      await page.getByRole('alert').getByText('Access denied').first().waitFor();
    }
    await screenshot('forbidden');
  },

  async 'metrics have charts and tables'({page, screenshot}) {
    await link(page, 'Metrics').click();
    await region(page, 'Requests per second').locator('canvas').waitFor();
    await region(page, 'Commits per second').locator('.u-value', {hasText: /^\d/}).waitFor();
    await region(page, 'Replication lag, log entries').locator('canvas').waitFor();
    await region(page, 'Requests').getByText('leases').first().waitFor();
    await link(region(page, 'Objects'), 'namespaces').waitFor();
    await screenshot('metrics');
  },

  async 'the cluster tab follows a change of leader'({page, api, screenshot}) {
    await link(page, 'Cluster').click();
    await region(page, 'Store').getByText('Serving').waitFor();
    await region(page, 'Plugins').getByText('storage/raft-mapdb').waitFor();
    await region(page, 'Kubernetes').getByText('The store records 1.').waitFor();
    const {self} = await api.get('/binnacle/status');
    await api.create(`/binnacle/members/${self}/lead`, {});
    await row(page, '(this server)').getByText('leader').waitFor();
    await region(page, 'Controllers').getByRole('cell', {name: 'deployment-controller', exact: true}).waitFor();
    await screenshot('cluster');
  },

  async 'stuck deletions, webhooks and APIServices link to their objects'({page, api, screenshot}) {
    const service = {namespace: 'shop', name: 'missing'};
    const webhooks = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
    const services = '/apis/apiregistration.k8s.io/v1/apiservices';
    const rules = [{apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['podtemplates']}];
    await api.create(webhooks, {
      metadata: {name: 'policy'},
      webhooks: [{name: 'policy.example.com', admissionReviewVersions: ['v1'], sideEffects: 'None', clientConfig: {service}, rules}],
    });
    await api.create(services, {
      metadata: {name: 'v1.stats.example.com'},
      spec: {group: 'stats.example.com', version: 'v1', service, groupPriorityMinimum: 100, versionPriority: 100},
    });
    await link(region(page, 'APIServices'), 'v1.stats.example.com').waitFor();
    const template = {metadata: {name: 'rejected'}, template: deployment('rejected', 1).spec.template};
    await assert.rejects(api.create('/api/v1/namespaces/shop/podtemplates', template), /failed calling webhook/);
    await region(page, 'Stuck deletions').getByText('waiting for finalizers: example.com/archive').waitFor();
    const webhook = link(region(page, 'Control plane and webhooks'), 'policy');
    await webhook.waitFor();
    await screenshot('overview-all');
    await webhook.click();
    await page.getByRole('heading', {name: 'policy'}).waitFor();
    await api.send('DELETE', `${services}/v1.stats.example.com`);
    await api.send('DELETE', `${webhooks}/policy`);
  },

  async 'the history says where it ends'({page, api, open}) {
    await api.create('/binnacle/compact', {});
    await open('object/configmaps/shop/old-prices/history');
    await page.getByText(/No recent changes. Retained history ends at revision \d+/).waitFor();
  },

  async 'every view fits a phone'({page, open, screenshot}) {
    await page.setViewportSize({width: 360, height: 740});
    const web = 'object/deployments.apps/shop/cart';
    for (const view of ['overview', 'browse/pods', web, `${web}/graph`, `${web}/history`, `${web}/chain`, 'cluster', 'metrics']) {
      await open(view);
      await page.locator('main .loaded').first().waitFor();
      await gone(page.getByText('Loading…').first());
      assert.ok(await page.evaluate(() => [...document.querySelectorAll('html, main')].every((each) => each.scrollWidth <= innerWidth)), view);
      await screenshot(`phone-${view.split('/').at(-1)}`);
    }
  },

  async 'a lost server is reported, and a list catches up afterwards'({page, api, open, screenshot}) {
    await open('browse/configmaps?namespace=team');
    await row(page, 'kube-root-ca.crt').waitFor();
    await page.route('**/*', (route) => route.abort());
    // Ends the open watch, which the route does not affect.
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
    await page.getByRole('status').getByText('Disconnected').waitFor();
    await region(page, 'ConfigMaps').locator('.stale').waitFor();
    await screenshot('disconnected');
    await api.create('/api/v1/namespaces/team/configmaps', {metadata: {name: 'missed'}});
    await page.unroute('**/*');
    await row(page, 'missed').waitFor();
    await gone(page.getByText('Disconnected'));
  },

  async 'binnacle ui serves one browser'({page, api, kubeconfig, binnacle}) {
    const url = await start(...binnacle, 'ui', '--kubeconfig', kubeconfig);
    await page.goto(url);
    await link(region(page, 'Workloads'), 'search').click();
    await button(page, 'Scale').click();
    await page.getByLabel('Replicas').fill('2');
    await button(page.getByRole('dialog'), 'Scale').click();
    await row(page, 'from 1 to 2').waitFor();
    assert.equal((await api.get(`${DEPLOYMENTS}/search`)).spec.replicas, 2);
    assert.equal((await fetch(url)).status, 403);
    assert.equal((await fetch(page.url())).status, 403);
    const other = await page.request.get(new URL('../version', page.url()).href);
    assert.equal(other.status(), 200);
    assert.match(other.headers()['content-security-policy'], /^sandbox;/);

    // Another port is another origin, but the browser sends it the same cookies.
    const version = new URL('../version', page.url()).href;
    await page.goto(`${api.address}/version`);
    const response = page.waitForResponse(version);
    await page.evaluate((target) => fetch(target, {mode: 'no-cors', credentials: 'include'}).catch(() => {}), version);
    assert.equal((await response).status(), 403);
  },
};
