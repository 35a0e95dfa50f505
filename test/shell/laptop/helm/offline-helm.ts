import { runHelm } from '../../../../src/shell/laptop/commands/helm/helm.ts';
import type { HelmContext } from '../../../../src/shell/laptop/commands/helm/run.ts';
import { done } from '../../../../src/sim/k8s/kubectl/task.ts';

/** Runs our helm without a cluster, in a root directory that has these files. */
export async function offlineHelm(args: string[], given: Readonly<Record<string, string>>) {
  const files = new Map(Object.entries(given).map(([name, text]) => [`/${name}`, text]));
  let out = '';
  let err = '';
  const isBelow = (path: string) => [...files.keys()].filter((name) => name.startsWith(`${path.replace(/\/$/, '')}/`));
  const context: HelmContext = {
    fs: {
      readFile: (path) => done(files.get(path) ?? ''),
      writeFile: () => done(undefined),
      exists: (path) => done(files.has(path) || isBelow(path).length > 0),
      isDirectory: (path) => done(isBelow(path).length > 0),
      list: (path) => {
        const start = path.replace(/\/?$/, '/');
        return done([...new Set(isBelow(path).map((name) => name.slice(start.length).split('/')[0] ?? ''))].sort());
      },
    },
    env: { HOME: '/home' },
    cwd: '/',
    readStdin: () => done(''),
    stdout: (text) => {
      out += text;
    },
    stderr: (text) => {
      err += text;
    },
    connect: () => {
      throw new Error('nobody is asked');
    },
    now: () => 0,
    fetch: () => Promise.reject(new Error('nothing is downloaded')),
    remove: () => Promise.resolve(),
    newRandom: () => () => 0.5,
  };
  const code = await runHelm(args, context);
  return { out, err, code };
}
