// The page of an object.

import assert from 'node:assert/strict';
import {deployment, DEPLOYMENTS, HOSTILE, SECRET_VALUES} from './cluster.js';
import {button, gone, link, region, row, tab} from './locators.js';

/** Waits for something that must be visible without scrolling in either direction. */
async function inView(page, locator) {
  await locator.first().waitFor();
  const {x, y, width, height} = await locator.first().boundingBox();
  assert.ok(x + width <= page.viewportSize().width && y + height <= page.viewportSize().height, `${locator} is out of view`);
}

export const objectCases = {
  async 'the first screen of a workload says why it fails'({page, open, screenshot}) {
    await open('object/deployments.apps/shop/checkout');
    await inView(page, region(page, 'Causes').getByText(/exited with code 3/));
    await inView(page, region(page, 'Last log lines').getByText('panic: cannot reach the database'));
    await inView(page, region(page, 'Images').getByText('example.com/checkout:1.4'));
    await inView(page, link(region(page, 'Pods'), /^checkout-/));
    await screenshot('workload');
    await page.route('**/log?*', (route) => route.fulfill({status: 403, json: {message: 'forbidden'}}));
    await link(region(page, 'Pods'), /^checkout-/).click();
    await region(page, 'Last log lines').getByText('you may not get pods/log').waitFor();

    await page.setViewportSize({width: 360, height: 740});
    await open('object/deployments.apps/shop/reports');
    await inView(page, region(page, 'Causes').getByText(/Insufficient cpu/));
    await link(region(page, 'Pods'), /^reports-/).click();
    await row(page, 'FailedScheduling').first().waitFor();
    assert.ok(await page.evaluate(() => [...document.querySelectorAll('main, .scroll')].every((each) => each.scrollWidth <= each.clientWidth)));
  },

  async 'a failed Job shows its exit code and its log'({page, api, open}) {
    const jobs = '/apis/batch/v1/namespaces/shop/jobs';
    const annotations = {'binnacle.io/duration': '1s', 'binnacle.io/exit-code': '42', 'binnacle.io/logs': 'schema mismatch'};
    const template = {metadata: {annotations}, spec: {restartPolicy: 'Never', containers: [{name: 'import', image: 'busybox'}]}};
    await api.create(jobs, {metadata: {name: 'import'}, spec: {backoffLimit: 0, template}});
    await open('object/jobs.batch/shop/import');
    await inView(page, region(page, 'Causes').getByText('exited with code 42'));
    await inView(page, region(page, 'Last log lines').getByText('schema mismatch'));
    await api.send('DELETE', `${jobs}/import?propagationPolicy=Background`);
  },

  async 'a stuck rollout shows the old and the new image'({page, api, open}) {
    await api.create(DEPLOYMENTS, deployment('banner', 1));
    await open('object/deployments.apps/shop/banner');
    await region(page, 'Pods').getByText('Running').waitFor();
    const broken = deployment('banner', 1, {'binnacle.io/waiting-reason': 'ImagePullBackOff'}, {image: 'example.com/banner:1.5'});
    await api.patch(`${DEPLOYMENTS}/banner`, broken);
    await region(page, 'Causes').getByText('cannot pull image example.com/banner:1.5').waitFor();
    await region(page, 'Images').getByText('banner:1.5 (new, 1 Pod)').waitFor();
    await region(page, 'Images').getByText('banner:1.4 (old, 1 Pod)').waitFor();
    await api.send('DELETE', `${DEPLOYMENTS}/banner`);
  },

  async 'a Service shows its endpoints, and a Node its resources'({page, api, open, screenshot}) {
    const services = '/api/v1/namespaces/shop/services';
    await api.create(services, {metadata: {name: 'storefront'}, spec: {selector: {app: 'wbe'}, ports: [{port: 80, targetPort: 8080}]}});
    await open('object/services/shop/storefront');
    await inView(page, page.getByText('The selector matches no Pod'));
    await api.patch(`${services}/storefront`, {spec: {selector: {app: 'web'}}});
    await region(page, 'Endpoints').getByText('3 of 3 ready').waitFor();
    await region(page, 'Service').getByText('80/TCP → 8080').waitFor();
    await screenshot('service');
    await link(region(page, 'Pods'), /^hollow-/).first().click();
    await region(page, 'Resources').getByRole('row', {name: /^pods .*\(\d+%\)/}).waitFor();
    await link(region(page, 'Pods'), /^web-/).first().waitFor();
    await screenshot('node');
    await api.send('DELETE', `${services}/storefront`);
  },

  async 'a Pod of a dual-stack Service is one endpoint'({page, api, open}) {
    const services = '/api/v1/namespaces/shop/services';
    await api.create(services, {metadata: {name: 'dual'}, spec: {ports: [{port: 80}]}});
    for (const [addressType, prefix] of [['IPv4', '10.1.0.'], ['IPv6', 'fd00::']]) {
      await api.create('/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices', {
        metadata: {name: `dual-${addressType.toLowerCase()}`, labels: {'kubernetes.io/service-name': 'dual'}},
        addressType,
        endpoints: [1, 2].map((n) => ({addresses: [prefix + n], conditions: {ready: n === 1}, targetRef: {kind: 'Pod', name: `dual-${n}`}})),
      });
    }
    await open('object/services/shop/dual');
    await region(page, 'Endpoints').getByText('1 of 2 ready').waitFor();
    await region(page, 'Endpoints').getByText('10.1.0.2, fd00::2').waitFor();
    await api.send('DELETE', `${services}/dual`);
  },

  async 'other kinds show nested fields, and fold what is large'({page, api, open}) {
    const roles = '/apis/rbac.authorization.k8s.io/v1/namespaces/shop/roles';
    const rules = Array.from({length: 5000}, (_, index) => ({apiGroups: [''], resources: [`things-${index}`], verbs: ['get', 'list']}));
    await api.create(roles, {metadata: {name: 'large', annotations: {applied: '{"folded":true}'}}, rules});
    await open('object/roles.rbac.authorization.k8s.io/shop/large');
    await inView(page, region(page, 'Fields').getByText('verbs: get, list'));
    await region(page, 'Fields').getByText('4,900 more').waitFor();
    assert.equal(await page.getByText('"folded"').count(), 0);
    await page.getByText('applied:').click();
    await page.getByText('"folded": true').waitFor();
    await api.send('DELETE', `${roles}/large`);
    await open('object/configmaps/shop/old-prices');
    await inView(page, region(page, 'Deletion is waiting').getByText('example.com/archive'));
  },

  async 'a condition is a warning only if it reports a problem'({page, api, open}) {
    const budgets = '/apis/policy/v1/namespaces/shop/poddisruptionbudgets';
    await api.create(budgets, {metadata: {name: 'strict'}, spec: {minAvailable: 100, selector: {matchLabels: {app: 'web'}}}});
    await open('object/poddisruptionbudgets.policy/shop/strict');
    await row(region(page, 'Conditions'), 'DisruptionAllowed').locator('.badge.warning', {hasText: 'False'}).waitFor();
    await api.send('DELETE', `${budgets}/strict`);
  },

  async 'a log can be searched for plain text'({page, api, open, screenshot}) {
    const pods = '/api/v1/namespaces/default/pods';
    const annotations = {'binnacle.io/logs': 'starting\nERROR (a+)+$ failed\nretrying\nerror again'};
    await api.create(pods, {metadata: {name: 'talker', annotations}, spec: {containers: [{name: 'c', image: 'c'}]}});
    await open('object/pods/default/talker/logs');
    const log = page.getByRole('log');
    await log.getByText('error again').waitFor();
    await page.getByLabel('Search the log').fill('error');
    await page.keyboard.press('Enter');
    await page.getByText('1 of 2 matching lines').waitFor();
    assert.deepEqual(await log.locator('mark').allTextContents(), ['ERROR', 'error']);
    await screenshot('log-search');
    await page.getByLabel('Search the log').fill('(a+)+$');
    await page.getByLabel('Only matching lines').check();
    await gone(log.getByText('retrying'));
    assert.equal(await log.textContent(), 'ERROR (a+)+$ failed\n');
    await api.send('DELETE', `${pods}/talker`);
  },

  async 'the selected match stays while a full log drops its first lines'({page, api, open}) {
    await page.addInitScript(() => {
      const {fetch} = globalThis;
      const body = new ReadableStream({start: (controller) => (globalThis.log = controller)}).pipeThrough(new TextEncoderStream());
      globalThis.fetch = async (url, options) => (String(url).includes('/log?') ? new Response(body) : fetch(url, options));
    });
    const append = (first, length) => page.evaluate(
      (text) => globalThis.log.enqueue(text),
      Array.from({length}, (_, index) => `${(first + index) % 500 ? 'info' : 'error'} ${first + index}\n`).join(''),
    );
    // This Pod never starts, so its log is requested only once.
    const pods = '/api/v1/namespaces/default/pods';
    await api.create(pods, {metadata: {name: 'chatty'}, spec: {schedulerName: 'none', containers: [{name: 'c', image: 'c'}]}});
    await open('object/pods/default/chatty/logs');
    await append(0, 2000);
    await page.getByLabel('Search the log').fill('error');
    await page.getByText('4 matching lines').waitFor();
    await page.keyboard.press('Shift+Enter');
    await page.getByText('4 of 4 matching lines').waitFor();
    const selected = page.getByRole('log').locator('[aria-current]');
    const {y} = await selected.boundingBox();
    await append(2000, 600);
    await page.getByText('2 of 4 matching lines').waitFor();
    assert.equal(await selected.textContent(), 'error 1500\n');
    assert.ok(Math.abs((await selected.boundingBox()).y - y) < 2, 'the line has moved');
    await api.send('DELETE', `${pods}/chatty`);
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

  async 'the values of a Secret are hidden until asked for'({page, api, open, screenshot}) {
    const path = '/api/v1/namespaces/shop/secrets';
    const applied = (password) => ({
      metadata: {
        name: 'db',
        annotations: {
          'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({password}),
          'kubernetes.io/change-cause': `kubectl patch secret db --patch=${password} --record`,
        },
      },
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
    await page.locator('del').getByText(SECRET_VALUES[0], {exact: true}).waitFor();
    await tab(page, 'Chain');
    await page.locator('ins').getByText(SECRET_VALUES[1], {exact: true}).waitFor({state: 'attached'});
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
};
