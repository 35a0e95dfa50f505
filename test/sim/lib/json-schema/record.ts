/**
 * Records the answers of the real helm or kube-apiserver again. To add a case, add its `$` line to the file first.
 * Usage: node test/sim/lib/json-schema/record.ts helm|server FILE
 * The real helm would download a `$ref` or `$schema` that it does not know, so no case may have one.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { type RealServer, startRealApiServer } from '../../../../src/host/dev/bench/real-servers.ts';
import { list, text } from '../../../../src/sim/lib/fields.ts';
import { runReal } from '../../../host/serve/real-tools.ts';
import { type Case, chartOf, helmAnswer, readCases, rootSchemaOf, serverAnswer } from './cases.ts';

async function askHelm(cases: readonly Case[]): Promise<string[]> {
  const chart = mkdtempSync(join(tmpdir(), 'chart-'));
  const answers: string[] = [];
  for (const each of cases) {
    for (const [name, content] of Object.entries(chartOf(each))) writeFileSync(join(chart, name), content);
    const { stderr, exitCode } = await runReal('helm', ['template', 'x', chart], '/dev/null');
    answers.push(helmAnswer(stderr, exitCode));
  }
  rmSync(chart, { recursive: true });
  return answers;
}

/** @returns the reasons of a refusal */
function create({ url, tls }: RealServer, path: string, body: string): Promise<string[]> {
  return new Promise((resolve, reject) => {
    const options = { ...tls, method: 'POST', headers: { 'content-type': 'application/json' } };
    request(url + path, options, async (response) => {
      const status = await json(response);
      const causes = list(status, 'details', 'causes').map(
        (each) => `${text(each, 'field')}: ${text(each, 'message')}`,
      );
      resolve(response.statusCode === 201 ? [] : causes.length > 0 ? causes : [text(status, 'message')]);
    })
      .on('error', reject)
      .end(body);
  });
}

async function askServer(cases: readonly Case[]): Promise<string[]> {
  const server = await startRealApiServer();
  if (typeof server === 'string') throw new Error(server);
  const ask = async (each: Case, i: number) => {
    const group = `case${i}.example.com`;
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: rootSchemaOf(each) } }];
    const spec = { group, scope: 'Cluster', names: { plural: 'things', kind: 'Thing' }, versions };
    const definition = JSON.stringify({ metadata: { name: `things.${group}` }, spec });
    const refusal = await create(server, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', definition);
    if (refusal.length > 0) return serverAnswer(refusal);
    // The server needs a moment to serve a new kind.
    await wait(15_000);
    const thing = `{"apiVersion":"${group}/v1","kind":"Thing","metadata":{"name":"a"},"spec":${each.value}}`;
    return serverAnswer(await create(server, `/apis/${group}/v1/things`, thing));
  };
  return Promise.all(cases.map(ask)).finally(server.end);
}

const [program, file = ''] = process.argv.slice(2);
const cases = readCases(file);
const answers = await (program === 'helm' ? askHelm(cases) : askServer(cases));
const [heading] = readFileSync(file, 'utf8').split('\n');
const blocks = cases.map(({ schema, value }, i) => `$ ${schema} <= ${value}\n${answers[i]}\n`);
writeFileSync(file, [`${heading}\n`, ...blocks].join('\n'));
