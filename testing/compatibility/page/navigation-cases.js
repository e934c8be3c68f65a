// Finding things, and going back.

import assert from 'node:assert/strict';
import {button, link, row} from './locators.js';

const hasValue = (page, label, value) =>
  page.waitForFunction(([name, wanted]) => document.querySelector(`[aria-label="${name}"]`)?.value === wanted, [label, value]);

export const navigationCases = {
  async 'kinds and objects are found by the names that kubectl prints'({page, open}) {
    await button(page, 'Go to').click();
    await page.keyboard.type('deployment.apps/checkout');
    await page.keyboard.press('Enter');
    await page.waitForURL('**/object/deployments.apps/shop/checkout');
    await open('browse');
    for (const name of ['NetworkPolicy', 'networkpolicy.networking.k8s.io']) {
      await page.getByLabel('Find a kind').fill(name);
      await link(page, 'NetworkPolicies').waitFor();
    }
  },

  async 'the links of an object lead to lists of its own namespace'({page, open}) {
    for (const name of ['Deployments', 'app=web']) {
      await open('object/deployments.apps/shop/web?namespace=team');
      await link(page.getByRole('main'), name).click();
      await link(row(page, 'web'), 'web').waitFor();
      assert.match(page.url(), /namespace=shop/);
    }
  },

  async 'a focused filter follows Back'({page, open}) {
    await open('browse/configmaps?namespace=many&search=item-0001');
    await link(page, 'ConfigMaps').click();
    await hasValue(page, 'Search names', '');
    await page.getByLabel('Search names').fill('item-0002');
    await page.waitForURL(/search=item-0002/);
    await page.goBack();
    await row(page, 'item-0001').waitFor();
    await hasValue(page, 'Search names', 'item-0001');
  },

  async 'Back returns to the scroll position'({page, open}) {
    await open('browse/configmaps?namespace=many');
    await row(page, 'item-0000').waitFor();
    await page.locator('.virtual').evaluate((list) => list.scrollTo(0, 18_000));
    await link(page, 'item-0605').click();
    await page.getByRole('heading', {name: 'item-0605'}).waitFor();
    await page.goBack();
    await link(page, 'item-0605').waitFor();
    assert.equal(await page.locator('.virtual').evaluate((list) => list.scrollTop), 18_000);
  },
};
