// Uses the page of a server in a browser, as its readers do: through `kubectl proxy`.
//
// Prints one line a case, "PASS name" or "FAIL name: why", and exits with status 1 when one has failed.
// The server is that of the kubeconfig file named by the first argument.

import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {accessSync, constants} from 'node:fs';
import {delimiter, join} from 'node:path';
import {createInterface} from 'node:readline';
import {chromium} from 'playwright-core';

const WITHIN_MILLISECONDS = 60_000;

const kubeconfig = process.argv[2];
if (!kubeconfig) {
  console.error('usage: main.js KUBECONFIG');
  process.exit(2);
}

/** Starts `kubectl proxy`, and returns it with its address. */
async function proxy(...options) {
  const child = spawn('kubectl', ['proxy', '--port=0', `--kubeconfig=${kubeconfig}`, ...options]);
  const [line] = await once(createInterface(child.stdout), 'line');
  return {child, address: `http://${line.split(' ').at(-1)}`};
}

/** Sends an object, or a change of one, as the administrator. */
async function send(address, path, object, method = 'POST') {
  const response = await fetch(address + path, {
    method,
    headers: {'Content-Type': 'application/json'},
    body: JSON.stringify(object),
  });
  assert.ok(response.ok, await response.text());
}

const event = (name, message, type = 'Normal') => ({
  metadata: {name},
  involvedObject: {kind: 'Pod', namespace: 'default', name},
  lastTimestamp: new Date().toISOString(),
  reason: 'Tested',
  message,
  type,
});
const EVENTS = '/api/v1/namespaces/default/events';

const cases = {
  async 'shows the state of the store'({page}) {
    await page.getByRole('status').filter({hasText: 'Serving'}).waitFor();
    await page.locator('#revision', {hasText: /^[\d,]+$/}).waitFor();
    await page.locator('#objects', {hasText: 'namespaces'}).waitFor();
    await page.locator('#requests', {hasText: 'leases'}).waitFor();
  },

  async 'shows events as they come, as text'({page, address}) {
    await send(address, EVENTS, event('before', '<img src=x onerror=alert(1)> & "quoted"'));
    await page.getByRole('cell', {name: '<img src=x onerror=alert(1)> & "quoted"', exact: true}).waitFor();
    assert.equal(await page.locator('table img').count(), 0);
  },

  async 'keeps no watch while it is paused'({page, address}) {
    const ended = page.waitForEvent('requestfailed', (request) => request.url().includes('watch=true'));
    await page.getByRole('button', {name: 'Pause'}).click();
    await ended;
    await send(address, EVENTS, event('missed', 'came during the pause'));
    await page.getByRole('button', {name: 'Paused'}).click();
    await page.getByRole('cell', {name: 'came during the pause'}).waitFor();
  },

  async 'filters events'({page, address}) {
    await send(address, EVENTS, event('quiet', 'all is well'));
    await send(address, EVENTS, event('loud', 'something is wrong', 'Warning'));
    await page.getByRole('cell', {name: 'something is wrong'}).waitFor();
    await page.getByLabel('Warnings only').check();
    await page.getByRole('cell', {name: 'all is well'}).waitFor({state: 'detached'});
    await page.getByLabel('Warnings only').uncheck();
    await page.getByLabel('Filter events').fill('quiet WELL');
    await page.getByRole('cell', {name: 'something is wrong'}).waitFor({state: 'detached'});
    assert.ok(await page.getByRole('cell', {name: 'all is well'}).isVisible());
  },

  async 'says what its user may not see'({browser}) {
    const {child, address} = await proxy('--as=guest');
    try {
      const page = await browser.newPage();
      await page.goto(`${address}/binnacle/ui`);
      await page.getByText('User "guest" cannot get path "/binnacle/status"').first().waitFor();
      await page.getByText('User "guest" cannot list resource "events"').waitFor();
      await page.locator('#requests', {hasText: 'leases'}).waitFor();
    } finally {
      child.kill();
    }
  },

  async 'fits a phone'({page}) {
    await page.setViewportSize({width: 360, height: 740});
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth));
  },

  async 'says when the server is lost, and goes on when it is back'({page}) {
    await page.route('**/binnacle/{status,load,objects}', (route) => route.abort());
    await page.getByRole('status').filter({hasText: 'Disconnected'}).waitFor();
    await page.unroute('**/binnacle/{status,load,objects}');
    await page.getByRole('status').filter({hasText: 'Serving'}).waitFor();
  },
};

const folder = process.env.PATH.split(delimiter).find((candidate) => {
  try {
    accessSync(join(candidate, 'chromium'), constants.X_OK);
    return true;
  } catch {
    return false;
  }
});
const browser = await chromium.launch({
  executablePath: join(folder, 'chromium'),
  args: ['--disable-quic', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
});
const {child, address} = await proxy();
let passed = true;
try {
  const GUEST = {
    role: {metadata: {name: 'guest'}, rules: [{nonResourceURLs: ['/binnacle/ui*', '/binnacle/load'], verbs: ['get']}]},
    binding: {
      metadata: {name: 'guest'},
      roleRef: {apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'guest'},
      subjects: [{apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'guest'}],
    },
  };
  await send(address, '/apis/rbac.authorization.k8s.io/v1/clusterroles', GUEST.role);
  await send(address, '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', GUEST.binding);
  const page = await browser.newPage();
  page.setDefaultTimeout(WITHIN_MILLISECONDS);
  const errors = [];
  page.on('pageerror', (error) => errors.push(error));
  page.on('console', (message) => {
    if (message.text().includes('Content Security Policy')) errors.push(message.text());
  });
  await page.goto(`${address}/binnacle/ui`);
  for (const [name, run] of Object.entries(cases)) {
    try {
      await run({page, address, browser});
      assert.deepEqual(errors, []);
      console.log(`PASS ${name}`);
    } catch (failure) {
      console.error(failure);
      console.log(`FAIL ${name}: ${String(failure).replaceAll('\n', ' ')}`);
      passed = false;
    }
  }
} finally {
  child.kill();
  await browser.close();
}
process.exit(passed ? 0 : 1);
