/** The environment of the learner's program: the user's own, but every default of a Kubernetes client leads to the trial's cluster. */

import { readFileSync } from 'node:fs';
import { devNull, homedir } from 'node:os';
import { delimiter, isAbsolute, join } from 'node:path';
import { attempt } from '../nodejs/attempt.ts';
import { TEMPORARY_FILES } from './temporary-home.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Variables that give a client a server, a context, a namespace or credentials. */
const CLUSTER_VARIABLE =
  /^(KUBE|K8S_|HELM_KUBE|HELM_NAMESPACE$|POD_NAMESPACE$|QUARKUS_KUBERNETES_|SPRING_CLOUD_KUBERNETES_)|KUBECONFIG/i;
/** Version 35 of Python's client ignores NO_PROXY, and would ask the proxy for 127.0.0.1. */
const PROXY_VARIABLE = /^HTTPS?_PROXY$/i;

const isWindows = () => process.platform === 'win32';

export function homeOf(environment: Environment): string {
  return environment[isWindows() ? 'USERPROFILE' : 'HOME'] || homedir();
}

/** @returns the user's own kubeconfig or its folder, if the line names it. Their shell puts it there for `"$KUBECONFIG"` in double quotes */
export function ownKubeconfigIn(line: string, user: Environment): string | undefined {
  const paths = [...(user['KUBECONFIG']?.split(delimiter) ?? []), join(homeOf(user), '.kube')];
  const words = line.split(/[\s="':;]/).filter(Boolean);
  return paths.find((path) => path !== devNull && (isAbsolute(path) ? line.includes(path) : words.includes(path)));
}

/** @param home  the temporary home */
export function childEnvironment(user: Environment, home: string, kubeconfig: string): Environment {
  const kept: Environment = Object.fromEntries(
    Object.entries(user)
      .filter(([name, value]) => value !== undefined && !CLUSTER_VARIABLE.test(name) && !PROXY_VARIABLE.test(name))
      // Windows ignores the case of a name.
      .map(([name, value]) => [isWindows() ? name.toUpperCase() : name, value]),
  );
  const temporary = join(home, TEMPORARY_FILES);
  const noProxy = withLoopback([kept['NO_PROXY'], kept['no_proxy']]);
  return {
    ...toolFolders(kept),
    // Into a pipe, Python on Windows would write in the system's code page.
    PYTHONIOENCODING: 'utf-8',
    ...kept,
    KUBECONFIG: kubeconfig,
    HOME: home,
    USERPROFILE: home,
    TMPDIR: temporary,
    ...(isWindows() && { HOMEDRIVE: home.slice(0, 2), HOMEPATH: home.slice(2), TEMP: temporary, TMP: temporary }),
    // Java takes the home from the user's account, not from HOME.
    JAVA_TOOL_OPTIONS: `${kept['JAVA_TOOL_OPTIONS'] ?? ''} -Duser.home="${home}"`.trim(),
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
 * The default folders of tools that record absolute paths. Through the links of a temporary home, Go and Cargo would compile every dependency
 * again at each start, and uv would make a virtual environment that points into a deleted folder.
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
