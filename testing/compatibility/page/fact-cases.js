// What a view shows must be about its object, its container and the present.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {DEPLOYMENTS, deployment} from './cluster.js';
import {gone, link, region, row, tab} from './locators.js';

const CORE = '/api/v1/namespaces/default';
const PODS = `${CORE}/pods`;
const CLASSES = '/apis/storage.k8s.io/v1/storageclasses';

const container = (name) => ({name, image: name});
const problem = (page, name) => region(page, 'Problems').getByRole('listitem').filter({has: link(page, name)});
const legend = (page, chart, value) => region(page, chart).locator('.u-series:last-child .u-value', {hasText: value}).waitFor();

/** Whether the first line of a chart has this many separate pieces. Runs in the browser. */
function lineHasPieces([title, count]) {
  const canvas = document.querySelector(`[aria-label="${title}"] canvas`);
  const context = canvas.getContext('2d');
  const isBlue = (_, index, pixels) => index % 4 === 0 && pixels[index + 3] > 50 && pixels[index + 2] - pixels[index] > 80;
  const columns = Array.from({length: canvas.width}, (_, x) => context.getImageData(x, 0, 1, canvas.height).data.some(isBlue));
  return columns.filter((hasLine, x) => hasLine && !columns[x - 1]).length === count;
}

export const factCases = {
  async 'a change deep in a long file is shown by its lines'({page, api, open, screenshot, kubeconfig, binnacle: [program, ...words]}) {
    const file = Array.from({length: 250}, (_, index) => `setting.number.${index + 1} = ${'value '.repeat(8)}\n`).join('');
    await api.create(`${CORE}/configmaps`, {metadata: {name: 'long'}, data: {file}});
    await api.patch(`${CORE}/configmaps/long`, {data: {file: file.replace('241 = value', '241 = other')}});
    for (const view of ['chain', 'history']) {
      await open(`object/configmaps/default/long/${view}`);
      if (view === 'chain') await page.locator('.chain').getByText('key file changed').click();
      await page.locator('del', {hasText: '241 = value'}).waitFor();
      await page.locator('ins', {hasText: '241 = other'}).waitFor();
      assert.equal(await page.locator('del').count(), 1);
      await screenshot(`${view}-long`);
    }
    const printed = execFileSync(program, [...words, 'history', 'configmap/long', '--kubeconfig', kubeconfig], {encoding: 'utf8'});
    assert.match(printed, /^@ +line 238\n( .*\n){3}- .*241 = value.*\n\+ .*241 = other/m);
  },

  async 'a Pod does not have the Events of an earlier one with its name'({page, api, open}) {
    const create = (spec) => api.create(PODS, {metadata: {name: 'reborn'}, spec: {containers: [container('c')], ...spec}});
    await create({nodeSelector: {no: 'where'}});
    await open('object/pods/default/reborn/events');
    await row(page, 'FailedScheduling').first().waitFor();
    await api.send('DELETE', `${PODS}/reborn`);
    await create({});
    for (const view of ['Events', 'Summary']) {
      await tab(page, view);
      await row(region(page, 'Events'), 'Started').waitFor();
      await gone(row(page, 'FailedScheduling').first());
    }
    await api.send('DELETE', `${PODS}/reborn`);
  },

  async 'a workload names the PVC that it waits for, and the present reason'({page, api, open, screenshot}) {
    await api.create('/api/v1/namespaces', {metadata: {name: 'disks'}});
    for (const name of ['late', 'local']) {
      await api.create('/api/v1/namespaces/disks/persistentvolumeclaims', {
        metadata: {name: `${name}-data`},
        spec: {storageClassName: name, accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}},
      });
      if (name === 'local') await api.create(CLASSES, {metadata: {name}, provisioner: 'kubernetes.io/no-provisioner', volumeBindingMode: 'WaitForFirstConsumer'});
      const workload = deployment(name, 1);
      workload.spec.template.spec.volumes = [{name: 'data', persistentVolumeClaim: {claimName: `${name}-data`}}];
      await api.create('/apis/apps/v1/namespaces/disks/deployments', workload);
    }
    await open('overview?namespace=disks');
    await problem(page, 'late').getByText(/waiting for PVC "late-data": .*"late" not found/).waitFor();
    await problem(page, 'local').getByText(/waiting for PVC "local-data": .*persistent volumes to bind/).waitFor();
    assert.equal(await problem(page, 'late-data').count(), 0);
    await screenshot('overview-pvc');
    await api.create(CLASSES, {metadata: {name: 'late'}, provisioner: 'example.com/absent'});
    await problem(page, 'late').getByText("external provisioner 'example.com/absent'").waitFor();
    await link(problem(page, 'late'), 'late').click();
    await link(region(page, 'Causes'), 'late-data').click();
    await page.locator('.notice', {hasText: 'ExternalProvisioning'}).waitFor();
    await api.send('DELETE', '/api/v1/namespaces/disks');
  },

  async 'the log is that of the container that fails'({page, api, open}) {
    const crash = (name, code) => ({
      [`binnacle.io/duration.${name}`]: '1s',
      [`binnacle.io/exit-code.${name}`]: code,
      [`binnacle.io/logs.${name}`]: `\x1b[1;31mfailed\x1b[0m with ${code}`,
    });
    const containers = ['fine', 'one', 'two'].map(container);
    await api.create(PODS, {metadata: {name: 'twins', annotations: {...crash('one', '3'), ...crash('two', '7')}}, spec: {containers}});
    await api.create(PODS, {metadata: {name: 'unready', annotations: crash('setup', '9')}, spec: {initContainers: [container('setup')], containers}});
    for (const [pod, name, code] of [['twins', 'one', 3], ['unready', 'setup', 9]]) {
      await open(`object/pods/default/${pod}`);
      await page.getByText(`container ${name} exited with code ${code}`).first().waitFor();
      await region(page, 'Last log lines').getByText(`failed with ${code}`, {exact: true}).waitFor();
      await tab(page, 'Logs');
      await page.getByRole('log').getByText(new RegExp(`^failed with ${code}`)).waitFor();
      assert.equal(await page.getByLabel('Container').inputValue(), name);
      await api.send('DELETE', `${PODS}/${pod}`);
    }
  },

  async 'a live log continues after its stream has ended'({page, api, open}) {
    await api.create(PODS, {metadata: {name: 'steady', annotations: {'binnacle.io/logs': 'from the kubelet'}}, spec: {containers: [container('c')]}});
    await open('object/pods/default/steady');
    await region(page, 'Containers').getByText('Running', {exact: true}).waitFor();
    await page.route('**/log?*', (route) => route.fulfill({body: 'before the restart\n'}));
    await tab(page, 'Logs');
    await region(page, 'Logs').getByText('reconnecting').waitFor();
    await page.unroute('**/log?*');
    await page.getByRole('log').getByText('from the kubelet').waitFor();
    await region(page, 'Logs').getByText('live', {exact: true}).waitFor();
    await api.send('DELETE', `${PODS}/steady`);
  },

  async 'a Service whose Pods have finished is a problem'({page, api, open}) {
    const metadata = {name: 'finished', labels: {app: 'finished'}, annotations: {'binnacle.io/duration': '1s'}};
    await api.create(PODS, {metadata, spec: {restartPolicy: 'Never', containers: [container('c')]}});
    await api.create(`${CORE}/services`, {metadata, spec: {selector: metadata.labels, ports: [{port: 80}]}});
    await open('overview?namespace=default');
    await link(problem(page, 'finished').filter({hasText: 'NoRunningPods'}), 'finished').click();
    await region(page, 'Causes').getByText('all Pods with the labels app=finished have finished').waitFor();
    await api.send('DELETE', `${CORE}/services/finished`);
  },

  async 'a namespace that does not exist is not free of problems'({page, open, screenshot, kubeconfig, binnacle: [program, ...words]}) {
    await open('overview?namespace=shpo');
    await page.getByRole('alert').getByText('The namespace "shpo" does not exist.').waitFor();
    await page.getByRole('status').getByText('No such namespace').waitFor();
    await screenshot('overview-no-namespace');
    const doctor = [...words, 'doctor', '--workloads', '--namespace=shpo', '--kubeconfig', kubeconfig];
    assert.throws(() => execFileSync(program, doctor, {stdio: 'pipe'}), /namespaces "shpo" not found/);
  },

  async 'charts have a gap where the server or the quorum was lost'({page, open, screenshot}) {
    const [commits, lag] = ['Commits per second', 'Replication lag, log entries'];
    const members = [0, 4].map((behind, index) => ({name: `m${index}`, lag: behind, reachable: true}));
    const state = {isDown: false, leader: true};
    await page.route(/binnacle\/(status|load)$/, async (route) => {
      if (state.isDown) return route.abort();
      const body = await (await route.fetch()).json();
      return route.fulfill({json: {...body, members, self: 'm0', health: {...body.health, leader: state.leader}}});
    });
    const hasPieces = (count) => page.waitForFunction(lineHasPieces, [commits, count], {polling: 500});
    await open('metrics');
    await legend(page, lag, '4');
    await hasPieces(1);
    state.isDown = true;
    for (const chart of [commits, lag, 'Requests per second']) await legend(page, chart, '–');
    await screenshot('metrics-down');
    Object.assign(state, {isDown: false, leader: false});
    await hasPieces(2);
    await legend(page, lag, '–');
    await screenshot('metrics-gap');
    await page.unrouteAll({behavior: 'ignoreErrors'});
  },

  async 'a large integer keeps its digits'({page, api, open}) {
    const workload = deployment('exact', 0);
    workload.spec.template.spec.terminationGracePeriodSeconds = 77;
    const body = JSON.stringify(workload).replace('77', '9007199254740993');
    assert.ok((await fetch(api.address + DEPLOYMENTS, {method: 'POST', headers: {'Content-Type': 'application/json'}, body})).ok);
    await open('object/deployments.apps/shop/exact');
    await region(page, 'Spec').getByText('9007199254740993').waitFor();
  },

  async 'the chain continues when an operator annotates its object'({page, api, open}) {
    const path = `${CORE}/configmaps/operated`;
    await api.create(`${CORE}/configmaps`, {metadata: {name: 'operated'}, data: {size: 'small'}});
    await api.patch(`${path}?fieldManager=kubectl-edit`, {data: {size: 'large'}});
    await open('object/configmaps/default/operated/chain');
    const start = (text) => page.locator('.chain > :first-child', {hasText: text}).waitFor();
    await start('small → large');
    await api.patch(`${path}?fieldManager=operator`, {metadata: {annotations: {seen: 'yes'}}});
    await page.getByLabel('Start').locator('option', {hasText: 'annotation seen'}).waitFor({state: 'attached'});
    await page.locator('.chain').getByText('annotation seen set to yes').waitFor();
    await start('small → large');
    await api.patch(`${path}?fieldManager=kubectl-edit`, {data: {size: 'huge'}});
    await start('large → huge');
  },
};
