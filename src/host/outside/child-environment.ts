/** The environment of the learner's program: the user's own, but every default of a Kubernetes client leads to the trial's cluster. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../nodejs/attempt.ts';
import { type OwnKubeconfigs, realPathOf } from './own-kubeconfigs.ts';
import { startUpVariables } from './start-up-files.ts';
import { type Environment, homeOf, isWindows } from './user-environment.ts';

export interface ChildPaths {
  readonly home: string;
  readonly temporaryFolder: string;
  /** The trial's. */
  readonly kubeconfig: string;
}

/** Variables that give a client a server, a context, a namespace or credentials. */
const CLUSTER_VARIABLE =
  /^(KUBE|K8S_|HELM_KUBE|HELM_NAMESPACE$|POD_NAMESPACE$|QUARKUS_KUBERNETES_|SPRING_CLOUD_KUBERNETES_)|KUBECONFIG/i;
/** Version 35 of Python's client ignores NO_PROXY, and would ask the proxy for 127.0.0.1. */
const PROXY_VARIABLE = /^HTTPS?_PROXY$/i;

/** All that keeps a program from the user's clusters, and nothing else. */
export function environmentInHome(
  user: Environment,
  { home, kubeconfig }: Pick<ChildPaths, 'home' | 'kubeconfig'>,
  own: OwnKubeconfigs,
): Environment {
  const withoutOwn = (value = '') => (own.files.has(realPathOf(value) ?? '') ? kubeconfig : value);
  const kept: Environment = Object.fromEntries(
    Object.entries(user)
      .filter(([name, value]) => value !== undefined && !CLUSTER_VARIABLE.test(name))
      // Windows ignores the case of a name.
      .map(([name, value]) => [isWindows() ? name.toUpperCase() : name, withoutOwn(value)]),
  );
  return {
    ...toolFolders(kept),
    ...kept,
    ...startUpVariables(kept, home),
    ...(kept['XDG_CONFIG_HOME'] === join(homeOf(user), '.config') && { XDG_CONFIG_HOME: join(home, '.config') }),
    KUBECONFIG: kubeconfig,
    HOME: home,
    USERPROFILE: home,
    ...(isWindows() && { HOMEDRIVE: home.slice(0, 2), HOMEPATH: home.slice(2) }),
    // Java takes the home from the user's account, not from HOME.
    JAVA_TOOL_OPTIONS: `${kept['JAVA_TOOL_OPTIONS'] ?? ''} -Duser.home="${home}"`.trim(),
  };
}

export function childEnvironment(user: Environment, paths: ChildPaths, own: OwnKubeconfigs): Environment {
  const { temporaryFolder: temporary } = paths;
  const kept: Environment = Object.fromEntries(
    Object.entries(environmentInHome(user, paths, own)).filter(([name]) => !PROXY_VARIABLE.test(name)),
  );
  const noProxy = withLoopback([kept['NO_PROXY'], kept['no_proxy']]);
  return {
    // Into a pipe, Python on Windows would write in the system's code page.
    PYTHONIOENCODING: 'utf-8',
    ...kept,
    TMPDIR: temporary,
    ...(isWindows() && { TEMP: temporary, TMP: temporary }),
    // For a proxy that the system or the command line sets.
    NO_PROXY: noProxy,
    no_proxy: noProxy,
    PYTHONUNBUFFERED: '1',
  };
}

function withLoopback(lists: readonly (string | undefined)[]): string {
  // Some clients understand the wildcard only when it stands alone.
  if (lists.includes('*')) return '*';
  return [...new Set(lists), '127.0.0.1', 'localhost'].filter(Boolean).join(',');
}

/**
 * The default folders of tools whose caches depend on absolute paths. Through the links of the program's home, Go and Cargo would compile
 * every dependency again, although the learner has built the program beforehand.
 */
function toolFolders(user: Environment): Environment {
  const realHome = homeOf(user);
  return {
    ...(!isWindows() && { XDG_CACHE_HOME: join(realHome, '.cache'), XDG_DATA_HOME: join(realHome, '.local/share') }),
    ...(!hasSavedGoPath(user) && { GOPATH: join(realHome, 'go') }),
    CARGO_HOME: join(realHome, '.cargo'),
    RUSTUP_HOME: join(realHome, '.rustup'),
    GRADLE_USER_HOME: join(realHome, '.gradle'),
    DOTNET_CLI_HOME: realHome,
    // VS Code finds its running instance by this path.
    VSCODE_APPDATA: settingsFolder(user),
  };
}

/** Whether `go env -w` has set GOPATH, which our variable would override. */
function hasSavedGoPath(user: Environment): boolean {
  const saved = attempt(() => readFileSync(user['GOENV'] || join(settingsFolder(user), 'go', 'env'), 'utf8'));
  return /^GOPATH=./m.test(saved ?? '');
}

function settingsFolder(user: Environment): string {
  if (process.platform === 'darwin') return join(homeOf(user), 'Library/Application Support');
  return user[isWindows() ? 'APPDATA' : 'XDG_CONFIG_HOME'] || join(homeOf(user), '.config');
}
