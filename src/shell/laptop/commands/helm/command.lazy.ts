/** The `helm` command. */

import { mix } from '../../../../sim/kernel/hash.ts';
import { fnv32a } from '../../../../sim/lib/fnv.ts';
import { statusText } from '../../../../sim/lib/network/http.ts';
import { isInternetName } from '../../../../sim/lib/network/internet-name.ts';
import { otherScheme, parseUrl } from '../../../../sim/sh/tools/network/http-messages.ts';
import { type CommandIo, KILLED } from '../../context/command.ts';
import { contextOf } from '../kubectl.ts';
import { fetchUrl } from '../shared/http-fetch.ts';
import { complete } from './complete.ts';
import { HelmError } from './errors.ts';
import { runHelm } from './helm.ts';
import { absentRepository, publishedFile } from './repositories/internet.ts';
import type { HelmContext } from './run.ts';

export function runHelmCommand(args: readonly string[], io: CommandIo): Promise<number> {
  return runHelm(args, helmContext(io));
}

export function completeHelm(words: readonly string[], io: CommandIo): Promise<readonly string[]> {
  return complete(words.slice(1), helmContext(io));
}

function helmContext(io: CommandIo): HelmContext {
  const { gateway, host } = io;
  const seed = `${gateway.world.now}/${host}/helm`;
  return {
    ...contextOf(io, 'Helm/4.1.4'),
    stderr: (text) => (io.signal.reason === KILLED ? undefined : io.stderr(text)),
    now: () => gateway.now(host),
    fetch: (url) => download(io, url),
    remove: (path) => io.fs.rm(path, { force: true }),
    afterInterrupt: () =>
      io.signal.aborted && io.signal.reason !== KILLED
        ? helmContext({ ...io, signal: new AbortController().signal })
        : undefined,
    // Random numbers of the laptop, separate from the cluster's, so that typed commands do not change what the cluster does.
    newRandom: () => {
      let n = 0;
      return () => mix(fnv32a(String(seed)), n++) / 2 ** 32;
    },
  };
}

/** Downloads a file from the Internet, or from a server in the simulated network. */
async function download(io: CommandIo, url: string): Promise<string> {
  const published = publishedFile(url);
  if (published !== undefined) return published;
  const target = parseUrl(url);
  if (target === undefined) throw new HelmError(`could not find protocol handler for: ${otherScheme(url) ?? ''}`);
  const result = await fetchUrl(io, target, {
    method: 'GET',
    headers: { 'User-Agent': 'Helm/4.1.4' },
    timeoutMs: 120_000,
  });
  if (result.ok) {
    const { status, body } = result.answer;
    if (status === 200) return body;
    throw new HelmError(`failed to fetch ${url} : ${status} ${statusText(status)}`.trimEnd());
  }
  if (result.failure === 'resolve' && isInternetName(target.host)) throw absentRepository(url);
  const place = `${result.ip}:${target.port}`;
  const why =
    result.failure === 'resolve'
      ? `dial tcp: lookup ${target.host}: no such host`
      : result.failure === 'refused'
        ? `dial tcp ${place}: connect: connection refused`
        : result.failure === 'unreachable'
          ? `dial tcp ${place}: connect: no route to host`
          : result.error || 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  throw new HelmError(`Get "${url}": ${why}`);
}
