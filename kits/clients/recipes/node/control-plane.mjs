// Gives each test of node:test its own control plane. Run the tests with `binnacle with-cluster -- node --test`.

import { Agent, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { KubeConfig } from '@kubernetes/client-node';

// Unlike fetch and the global agent, a new agent never uses a proxy, which would see the token.
const agent = new Agent();
// Raise this if a test waits longer for quiescence or for the clock.
const timeoutMilliseconds = 120_000;

async function call(method, path, body) {
  const { BINNACLE_CONTROL_URL: url, BINNACLE_CONTROL_TOKEN: token } = process.env;
  if (!url) {
    throw new Error('BINNACLE_CONTROL_URL is not set. Run the tests with `binnacle with-cluster -- COMMAND`.');
  }
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' };
  const signal = AbortSignal.timeout(timeoutMilliseconds);
  const response = await new Promise((resolve, reject) => {
    request(`${url}/v1/control-planes/${path}`, { method, headers, agent, signal }, resolve)
      .on('error', reject)
      .end(JSON.stringify(body));
  });
  if (response.statusCode === 204) {
    response.resume();
    return undefined;
  }
  const result = await json(response);
  if (response.statusCode >= 300) {
    throw new Error(`${method} ${path}: ${result.message}`);
  }
  return result;
}

/** Forks the cluster of `with-cluster`, with its `--manifests`, and deletes the fork after the test `t`. */
export async function controlPlane(t) {
  const { id, kubeconfig } = await call('POST', 'default/forks');
  t.after(() => call('DELETE', id));
  const config = new KubeConfig();
  config.loadFromString(kubeconfig);
  return { config, control: (method, path, body) => call(method, `${id}/${path}`, body) };
}
