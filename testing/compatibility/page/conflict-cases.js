// Actions while something else happens: another user's change, a slow server, or a key pressed by mistake.

import assert from 'node:assert/strict';
import {DEPLOYMENTS, deployment} from './cluster.js';
import {button, gone, link, region} from './locators.js';

const CONFIG_MAPS = '/api/v1/namespaces/shop/configmaps';

const dialog = (page) => page.getByRole('dialog');
const editor = (page) => dialog(page).getByLabel('YAML');
const press = (page, name) => button(dialog(page), name).click();
const alerts = (page, text) => dialog(page).getByRole('alert').getByText(text).waitFor();
const replaceText = async (page, old, text) => editor(page).fill((await editor(page).inputValue()).replace(old, text));

/** Opens the dialog of an action, and waits until it has read the object. */
async function begin(page, action) {
  await button(page, action).click();
  await dialog(page).locator('.primary:enabled').waitFor();
}

async function editConfigMap({page, api, open}, name, data) {
  await api.create(CONFIG_MAPS, {metadata: {name}, data});
  await open(`browse/configmaps?namespace=shop&search=${name}`);
  await link(page, name).click();
  await begin(page, 'Edit');
}

async function openDeployment({api, open}, name, spec) {
  const created = deployment(name, 0);
  await api.create(DEPLOYMENTS, {...created, spec: {...created.spec, ...spec}});
  await open(`object/deployments.apps/shop/${name}/yaml`);
  return `${DEPLOYMENTS}/${name}`;
}

async function apply(page) {
  await press(page, 'Preview changes');
  await press(page, 'Apply');
  await gone(dialog(page));
}

export const conflictCases = {
  async 'a pasted manifest does not revert a change after the preview'(context) {
    const {page, api, screenshot} = context;
    const path = await openDeployment(context, 'pasted');
    const image = async () => (await api.get(path)).spec.template.spec.containers[0].image;
    await begin(page, 'Edit');
    await replaceText(page, /^ {2}(resourceVersion|uid|generation):.*\n|^status:[^]*/gm, '');
    await replaceText(page, 'revisionHistoryLimit: 10', 'revisionHistoryLimit: 3');
    await press(page, 'Preview changes');
    await region(page, 'Result of the dry run').waitFor();
    await api.patch(path, {spec: {template: {spec: {containers: [{name: 'pasted', image: 'theirs'}]}}}});
    await press(page, 'Apply');
    await alerts(page, 'the object has been modified');
    assert.equal(await image(), 'theirs');
    await screenshot('edit-conflict');
    await press(page, 'Merge the latest version');
    await apply(page);
    assert.equal(await image(), 'theirs');
    assert.equal((await api.get(path)).spec.revisionHistoryLimit, 3);
  },

  async 'a change between the last read and the write is a conflict'(context) {
    const {page, api} = context;
    await editConfigMap(context, 'raced', {owner: 'nobody'});
    await editor(page).fill('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: raced}\ndata: {owner: me}\n');
    await press(page, 'Preview changes');
    await region(page, 'Result of the dry run').waitFor();
    await page.route(/ifResourceVersion/, async (route) => {
      await api.patch(`${CONFIG_MAPS}/raced`, {data: {owner: 'somebody'}});
      await route.continue();
    });
    await press(page, 'Apply');
    await alerts(page, 'the object has been modified');
    assert.deepEqual((await api.get(`${CONFIG_MAPS}/raced`)).data, {owner: 'somebody'});
  },

  async 'an edit does not revert a status that is an ordinary field'({page, api, open}) {
    const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    const tickets = '/apis/conflict.example.com/v1/namespaces/shop/tickets';
    const schema = {openAPIV3Schema: {type: 'object', 'x-kubernetes-preserve-unknown-fields': true}};
    await api.create(definitions, {
      metadata: {name: 'tickets.conflict.example.com'},
      spec: {
        group: 'conflict.example.com',
        scope: 'Namespaced',
        names: {plural: 'tickets', kind: 'Ticket'},
        versions: [{name: 'v1', served: true, storage: true, schema}],
      },
    });
    await page.waitForFunction(async (path) => (await fetch(path)).ok, tickets);
    const ticket = {metadata: {name: 'one'}, spec: {owner: 'nobody'}, status: {state: 'open'}};
    await api.create(tickets, {apiVersion: 'conflict.example.com/v1', kind: 'Ticket', ...ticket});
    await open('object/tickets.conflict.example.com/shop/one');
    await begin(page, 'Edit');
    await replaceText(page, 'owner: nobody', 'owner: me');
    await press(page, 'Preview changes');
    await region(page, 'Result of the dry run').waitFor();
    await api.patch(`${tickets}/one`, {status: {state: 'closed'}});
    await press(page, 'Apply');
    await press(page, 'Merge the latest version');
    await apply(page);
    const {spec, status} = await api.get(`${tickets}/one`);
    assert.deepEqual([spec, status], [{owner: 'me'}, {state: 'closed'}]);
    await api.send('DELETE', `${definitions}/tickets.conflict.example.com`);
  },

  async 'a merge keeps both versions of a line until the user has chosen'(context) {
    const {page, api, screenshot} = context;
    await editConfigMap(context, 'merged', {a: 'old', b: 'old', c: 'old', d: 'old'});
    await replaceText(page, 'a: old', 'a: mine');
    await replaceText(page, 'c: old', 'c: mine');
    await api.patch(`${CONFIG_MAPS}/merged`, {data: {a: 'theirs', d: null, e: 'theirs'}});
    await press(page, 'Preview changes');
    await press(page, 'Merge the latest version');
    await alerts(page, 'At line 3, keep one version');
    await screenshot('edit-merge');
    await press(page, 'Preview changes');
    await alerts(page, 'At line 3, keep one version');
    await replaceText(page, /<{7}.*\n( {2}a: mine\n)={7}\n {2}a: theirs\n>{7}.*\n/, '$1');
    await apply(page);
    assert.deepEqual((await api.get(`${CONFIG_MAPS}/merged`)).data, {a: 'mine', b: 'old', c: 'mine', e: 'theirs'});
  },

  async 'typed text outlasts Cancel, Escape, Back, a reload and the deletion of its object'(context) {
    const {page, api, screenshot} = context;
    await editConfigMap(context, 'draft', {note: 'old'});
    await replaceText(page, 'note: old', 'note: typed');
    const escapeOften = async () => {
      for (let count = 0; count < 3; count++) await page.keyboard.press('Escape');
    };
    for (const leave of [() => press(page, 'Cancel'), escapeOften, () => page.goBack()]) {
      await leave();
      await press(page, 'Keep editing');
    }
    await page.goForward();
    await press(page, 'Keep editing');
    const asked = page.waitForEvent('dialog');
    await page.evaluate(() => void setTimeout(() => location.reload()));
    await (await asked).dismiss();
    await api.send('DELETE', `${CONFIG_MAPS}/draft`);
    await page.getByText('This ConfigMap does not exist').waitFor();
    await press(page, 'Preview changes');
    await alerts(page, 'copy your text');
    assert.match(await editor(page).inputValue(), /note: typed/);
    await press(page, 'Cancel');
    await screenshot('edit-discard');
    await press(page, 'Discard');
    await gone(dialog(page));
  },

  async 'the editor rejects what is not one object, and numbers its lines'(context) {
    const {page} = context;
    await editConfigMap(context, 'single', {a: 'b'});
    const yaml = await editor(page).inputValue();
    for (const [text, error] of [
      [`${yaml}---\n${yaml}`, /line \d+: unexpected content after the first document$/],
      [yaml.replace('a: b', 'a: b: c'), /line 3: mapping values are not allowed in this context$/],
      [yaml.replace('a: b', 'a: b\n  a: c'), /line 4: key "a" already set/],
      ['', /it has no metadata/],
      [yaml.replace('name: single', 'name: other'), /does not match the name on the URL/],
    ]) {
      await editor(page).fill(text);
      await press(page, 'Preview changes');
      await alerts(page, error);
    }
    assert.match(await dialog(page).locator('.editor pre').textContent(), /^1\n2\n3\n/);
  },

  async 'a paused Deployment is not restarted'(context) {
    const {page, api} = context;
    const path = await openDeployment(context, 'paused', {paused: true});
    await begin(page, 'Restart');
    await press(page, 'Restart');
    await alerts(page, "can't restart paused deployment (run rollout resume first)");
    assert.equal((await api.get(path)).spec.template.metadata.annotations, undefined);
  },

  async 'scale sends the number that it shows'(context) {
    const {page, api} = context;
    const path = await openDeployment(context, 'scaled', {paused: true, replicas: 5});
    await begin(page, 'Scale');
    await api.patch(path, {spec: {replicas: 1}});
    assert.equal(await dialog(page).getByLabel('Replicas (now 1)').inputValue(), '5');
    await page.route('**/scale?*', async (route) => {
      await api.patch(path, {spec: {replicas: 2}});
      await route.continue();
    }, {times: 1});
    await press(page, 'Scale');
    await alerts(page, 'scaled it from 1 to 2');
    await dialog(page).getByLabel('Replicas (now 2)').waitFor();
    await press(page, 'Scale');
    await gone(dialog(page));
    assert.equal((await api.get(path)).spec.replicas, 5);
    await api.send('DELETE', path);
  },

  async 'a request that is under way cannot be cancelled, and its failure is shown'(context) {
    const {page} = context;
    await openDeployment(context, 'slow');
    await begin(page, 'Scale');
    const held = new Promise((resolve) => page.route('**/scale?*', resolve));
    await press(page, 'Scale');
    const route = await held;
    assert.ok(await button(dialog(page), 'Cancel').isDisabled());
    for (let count = 0; count < 3; count++) await page.keyboard.press('Escape');
    await route.abort();
    await alerts(page, 'the server may still have made the change');
  },

  async 'delete shows what has changed, and spares another object with the name'({page, api, open, screenshot}) {
    const path = `${CONFIG_MAPS}/doomed`;
    const create = () => api.create(CONFIG_MAPS, {metadata: {name: 'doomed'}, data: {state: 'unused'}});
    await create();
    await open('object/configmaps/shop/doomed');
    await begin(page, 'Delete');
    await api.patch(path, {data: {state: 'needed'}});
    await press(page, 'Delete');
    await region(page, 'Recent change').locator('ins', {hasText: 'state: needed'}).waitFor();
    await screenshot('delete-conflict');
    await press(page, 'Delete');
    await page.getByText('This ConfigMap does not exist').waitFor();

    await create();
    await begin(page, 'Delete');
    await api.send('DELETE', path);
    await create();
    await press(page, 'Delete');
    await alerts(page, 'another one has its name now');
    await api.get(path);
  },
};
