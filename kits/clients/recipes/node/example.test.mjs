import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BatchV1Api, CoreV1Api } from '@kubernetes/client-node';
import { controlPlane } from './control-plane.mjs';

test('a write succeeds after a conflict', async (t) => {
  const { config, control } = await controlPlane(t);
  const effect = { type: 'Refuse', status: 409 };
  await control('POST', 'faults', { verb: 'create', resource: 'secrets', times: 1, effect });

  const core = config.makeApiClient(CoreV1Api);
  const secret = { namespace: 'default', body: { metadata: { name: 'password' } } };
  await assert.rejects(core.createNamespacedSecret(secret), { code: 409 });
  await core.createNamespacedSecret(secret);
});

test('a CronJob starts a Job after an hour', async (t) => {
  const { config, control } = await controlPlane(t);
  const batch = config.makeApiClient(BatchV1Api);
  const pod = { restartPolicy: 'Never', containers: [{ name: 'backup', image: 'example.com/backup:1' }] };
  const spec = { schedule: '@every 1h', jobTemplate: { spec: { template: { spec: pod } } } };
  await batch.createNamespacedCronJob({ namespace: 'default', body: { metadata: { name: 'backup' }, spec } });

  await control('POST', 'clock/advance', { seconds: 3660 });
  assert.equal((await batch.listNamespacedJob({ namespace: 'default' })).items.length, 1);
});
