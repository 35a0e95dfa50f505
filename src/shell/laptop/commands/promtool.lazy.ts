/** `promtool` on the laptop: checks the files of Prometheus before they are applied, and queries it through a forwarded port. */

import { queryAnswer, promtool as work } from '../../../sim/addons/prometheus/promtool.ts';
import { resolvePath } from '../../../sim/lib/paths.ts';
import { parseUrl } from '../../../sim/sh/tools/network/http-messages.ts';
import type { CommandIo } from '../context/command.ts';
import { fetchUrl } from './shared/http-fetch.ts';

export async function runPromtool(args: readonly string[], io: CommandIo): Promise<number> {
  const running = work(args);
  let step = running.next();
  while (step.done !== true) {
    const { kind, path } = step.value;
    step = running.next(await fileAt(io, kind, path));
  }
  const { value } = step;
  const said = 'status' in value ? value : queryAnswer(await queryServer(io, value.server, value.form));
  io.stdout(said.stdout);
  io.stderr(said.stderr);
  return said.status;
}

async function fileAt({ fs, cwd }: CommandIo, kind: 'read' | 'list', path: string): Promise<string | undefined> {
  const full = resolvePath(cwd, path);
  if (!(await fs.exists(full))) return undefined;
  return kind === 'read' ? await fs.readFile(full) : (await fs.readdir(full)).join('\n');
}

async function queryServer(io: CommandIo, server: string, form: string): Promise<string> {
  const post = `Post "${server}/api/v1/query"`;
  const url = parseUrl(`${server}/api/v1/query?${form}`);
  if (url === undefined) return `${post}: unsupported protocol scheme ""`;
  const result = await fetchUrl(io, url, {
    method: 'GET',
    headers: { 'User-Agent': 'promtool/3.14.0' },
    timeoutMs: 120_000,
  });
  if (result.ok) return result.answer.body;
  const { failure, ip, error } = result;
  return `${post}: ${failure === 'refused' ? `dial tcp ${ip}:${url.port}: connect: connection refused` : error}`;
}
