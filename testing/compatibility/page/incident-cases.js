// Many faults at once, next to a flood of identical ones. These cases need a cluster of their own.

import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {join} from 'node:path';
import {promisify} from 'node:util';
import {KUBECTL, deployment, start} from './cluster.js';
import {link, region} from './locators.js';

const run = promisify(execFile);

/** The object of each row of the overview, what the row says, and what the object's page says. */
const CAUSES = [
  ['checkout', /CrashLoopBackOff.*exited with code 1.*3 Pods/, 'panic: connection refused'],
  ['payments', /CreateContainerConfigError.*"stripe-key" not found.*2 Pods/, 'secret "stripe-key" not found'],
  ['trainer', /Unschedulable.*Insufficient cpu/, 'Insufficient cpu'],
  ['batch', /Unschedulable.*Insufficient memory.*3,000 Pods/, 'Insufficient memory'],
  ['migrate', /BackoffLimitExceeded.*exited with code 42/, 'schema mismatch'],
  ['data', /ProvisioningFailed.*"fast" not found/, '"fast" not found'],
  ['typo', /NoMatchingPods.*app=fronted/, 'The selector matches no Pod'],
  ['orders', /DiskFull.*the data volume is full/, 'the data volume is full'],
  ['blocked', /FailedCreate.*policy\.example\.com/, 'service "policy" not found'],
  ['policy', /FailingWebhook.*service "policy" not found/, 'service "policy" not found'],
  ['old-team', /Terminating.*example\.com\/cleanup/, 'example.com/cleanup'],
];

const rows = (page) => region(page, 'Problems').getByRole('listitem');
const rowOf = (page, name) => rows(page).filter({has: link(page, name)});

/** Waits until the page shows this text inside the window, without scrolling. */
const onFirstScreen = (page, text) =>
  page.waitForFunction((wanted) => {
    const isInside = (element) => element.checkVisibility() && element.getBoundingClientRect().bottom <= innerHeight;
    return [...document.querySelectorAll('main *')].some((element) => element.textContent.includes(wanted) && isInside(element));
  }, text);

export async function plantIncident(api, kubeconfig) {
  const kubectl = (...words) => run(KUBECTL, [`--kubeconfig=${kubeconfig}`, ...words]);
  await kubectl('apply', '--filename', join(import.meta.dirname, 'incident.yaml'));
  await api.send('DELETE', '/api/v1/namespaces/old-team');
  const tooLarge = {resources: {requests: {memory: '9Ti'}}};
  await api.create('/apis/apps/v1/namespaces/load/deployments', deployment('batch', 3000, {}, tooLarge));
  await kubectl('wait', '--for=condition=Established', '--timeout=90s', 'crd/databases.example.com');
  await api.create('/apis/example.com/v1/namespaces/shop/databases', {
    apiVersion: 'example.com/v1',
    kind: 'Database',
    metadata: {name: 'orders'},
    spec: {engine: 'postgres', size: 3},
    status: {conditions: [{type: 'Ready', status: 'False', reason: 'DiskFull', message: 'the data volume is full'}]},
  });
}

export const incidentCases = {
  async 'every cause is one row on the first screen'({page, kubeconfig, binnacle, screenshot}) {
    await page.goto(await start(...binnacle, 'ui', '--kubeconfig', kubeconfig));
    for (const [name, summary] of CAUSES) await rowOf(page, name).filter({hasText: summary}).waitFor();
    await page.getByRole('status').getByText(`${CAUSES.length} problems`).waitFor();
    const {y, height} = await rows(page).last().boundingBox();
    assert.ok(y + height <= page.viewportSize().height);
    await screenshot('incident');
  },

  async 'every cause is explained one click away'({page, screenshot}) {
    for (const [name, , explanation] of CAUSES) {
      await link(rowOf(page, name), name).click();
      await page.getByRole('heading', {level: 1, name}).waitFor();
      await onFirstScreen(page, explanation);
      await screenshot(`incident-${name}`);
      await page.goBack();
    }
  },

  async 'doctor prints the same causes'({kubeconfig, binnacle: [program, ...words]}) {
    const doctor = run(program, [...words, 'doctor', '--workloads', '--kubeconfig', kubeconfig]);
    await assert.rejects(doctor, ({stdout}) => {
      for (const [name] of CAUSES) assert.match(stdout, new RegExp(`\\b${name}\\b`));
      assert.match(stdout, /secret "stripe-key" not found/);
      return true;
    });
  },
};
