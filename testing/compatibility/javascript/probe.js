// Uses a server with the client's defaults until it is killed, for LoadBalancingIT.
//
// Prints "ADDED name" for each ConfigMap that an informer learns of, and "ANSWERED" or "FAILED" for a request each second.
// The server is that of the kubeconfig file named by the first argument.

import { setTimeout as sleep } from 'node:timers/promises';
import { CoreV1Api, KubeConfig, makeInformer } from '@kubernetes/client-node';

function load() {
  const config = new KubeConfig();
  config.loadFromFile(process.argv[2]);
  return config;
}

const watched = load();
const informer = makeInformer(watched, '/api/v1/namespaces/default/configmaps', () =>
  watched.makeApiClient(CoreV1Api).listNamespacedConfigMap({ namespace: 'default' }),
);
informer.on('add', (added) => console.log(`ADDED ${added.metadata.name}`));
// The library leaves it to the program to start an informer again.
informer.on('error', (failure) => {
  console.error(failure);
  setTimeout(() => informer.start().catch(console.error), 1000);
});
await informer.start();

const core = load().makeApiClient(CoreV1Api);
for (;;) {
  try {
    await core.readNamespace({ name: 'default' });
    console.log('ANSWERED');
  } catch (failure) {
    console.error(failure);
    console.log('FAILED');
  }
  await sleep(1000);
}
