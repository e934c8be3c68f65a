// Uses the dashboard in Chromium, through `kubectl proxy` and `binnacle ui`.
//
// Prints one line for each case, "PASS name" or "FAIL name: why", and exits with status 1 if one has failed.
// The kubeconfig must lead to a new cluster with controllers and hollow nodes. Some cases need three servers.
// The variable SCENE selects what the cluster is filled with, ONLY selects cases with a regular expression, and
// KUBECTL has the path of kubectl.
// Writes screenshots of the views in both themes to `screenshots/` in the working directory.

import assert from 'node:assert/strict';
import {existsSync} from 'node:fs';
import {delimiter, join} from 'node:path';
import {chromium} from 'playwright-core';
import {cases} from './cases.js';
import {Api, kubectlProxy, populate} from './cluster.js';
import {incidentCases, plantIncident} from './incident-cases.js';

const WITHIN_MILLISECONDS = 90_000;
const SCENES = {shop: {populate, cases}, incident: {populate: plantIncident, cases: incidentCases}};
const scene = SCENES[process.env.SCENE ?? 'shop'];

const [kubeconfig, ...binnacle] = process.argv.slice(2);
if (!binnacle.length) {
  console.error('usage: main.js KUBECONFIG java -jar binnacle.jar');
  process.exit(2);
}

const api = new Api(await kubectlProxy(kubeconfig));
await scene.populate(api, kubeconfig);
const browser = await chromium.launch({
  executablePath: process.env.PATH.split(delimiter).map((folder) => join(folder, 'chromium')).find(existsSync),
  args: ['--disable-quic', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
});

async function runCase(name, body) {
  const page = await browser.newPage({viewport: {width: 1280, height: 800}});
  page.setDefaultTimeout(WITHIN_MILLISECONDS);
  const errors = [];
  page.on('pageerror', (error) => errors.push(error));
  page.on('dialog', (dialog) => dialog.type() !== 'beforeunload' && errors.push(dialog.message()));
  page.on('console', (message) => /Content Security Policy|TrustedHTML/.test(message.text()) && errors.push(message.text()));
  const open = async (view) => {
    await page.goto('about:blank');
    await page.goto(`${api.address}/binnacle/ui#/${view}`);
  };
  const screenshot = async (view) => {
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({colorScheme});
      await page.screenshot({path: `screenshots/${view}-${colorScheme}.png`, caret: 'initial'});
    }
  };
  try {
    await open('');
    await body({page, api, open, screenshot, kubeconfig, binnacle});
    assert.deepEqual(errors, []);
    console.log(`PASS ${name}`);
  } catch (failure) {
    console.error(failure, errors);
    console.log(`FAIL ${name}: ${String(failure).replaceAll('\n', ' ')}`);
    await screenshot(`failed-${name.replace(/\W+/g, '-')}`);
    process.exitCode = 1;
  }
  await page.close();
}

const only = new RegExp(process.env.ONLY ?? '');
for (const [name, body] of Object.entries(scene.cases)) {
  if (only.test(name)) await runCase(name, body);
}
await browser.close();
process.exit();
