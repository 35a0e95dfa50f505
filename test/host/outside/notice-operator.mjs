/** An operator for examples/lessons/my-traps. Its cache of ConfigMaps comes from a watch. The first argument names a mistake to make. */
import { createInterface } from 'node:readline';
import { open, sleep } from './bare-client.mjs';

const [mistake] = process.argv.slice(2);
const NOTICES = '/apis/example.com/v1/namespaces/default/notices';
const COPIES = '/api/v1/namespaces/kube-public/configmaps';
const cache = new Set();

/** @param tolerated  the status of an error that means that the work is done already */
async function call(method, path, body, tolerated) {
  const response = await open(method, path, body);
  const answer = JSON.parse((await response.toArray()).join(''));
  if (response.statusCode >= 300 && response.statusCode !== tolerated) throw new Error(answer.message);
  return answer;
}

async function reconcile(notice) {
  const { deletionTimestamp, finalizers, name } = notice.metadata;
  const update = (change, subresource = '') =>
    call('PUT', `${NOTICES}/${name}${subresource}`, { ...notice, ...change });
  const setFinalizers = (names) => update({ metadata: { ...notice.metadata, finalizers: names } });
  const copy = () => call('POST', COPIES, { metadata: { name }, data: notice.spec }, 409);
  if (deletionTimestamp) {
    if (mistake !== 'trusts-cache' || cache.has(name)) await call('DELETE', `${COPIES}/${name}`, undefined, 404);
    await setFinalizers([]);
  } else if (!finalizers) {
    await setFinalizers(['example.com/copy']);
    if (mistake === 'copies-once') await copy();
  } else if (!notice.status) {
    if (mistake !== 'copies-once') await copy();
    await update({ status: { published: true } }, '/status');
  } else if (mistake === 'restless')
    await update({ metadata: { ...notice.metadata, annotations: { seen: String(Math.random()) } } });
}

createInterface(await open('GET', `${COPIES}?watch=true`)).on('line', (line) => {
  const { type, object } = JSON.parse(line);
  cache[type === 'DELETED' ? 'delete' : 'add'](object.metadata?.name);
});

for (; ; await sleep(50)) {
  try {
    for (const notice of (await call('GET', NOTICES)).items) await reconcile(notice);
  } catch (error) {
    console.error(error.message);
  }
}
