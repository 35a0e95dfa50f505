/**
 * Kubeconfig users whose credentials come from a program or an auth plugin, rather than from a certificate or token.
 * @source staging/src/k8s.io/client-go/tools/clientcmd/validation.go, staging/src/k8s.io/client-go/plugin/pkg/client/auth
 */

import { encodeBase64 } from '../../../lib/base64.ts';
import { errorMessage } from '../../../lib/engine/error-message.ts';
import { at, objects, record, text, texts } from '../../../lib/fields.ts';
import { jsonSyntaxError } from '../../../lib/go-json.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { parseYaml } from '../../../lib/yaml/values.ts';
import type { CommandContext, ConnectionTarget } from '../client.ts';
import { KubectlError, RawExit } from '../errors.ts';
import { resolvePath } from '../paths.ts';
import type { Task } from '../task.ts';

const EXEC_INFO = 'KUBERNETES_EXEC_INFO';
const PATH = ['/usr/local/bin', '/usr/bin', '/bin'];
const NOT_INSTALLED = `

It looks like you are trying to use a client-go credential plugin that is not installed.

To learn more about this feature, consult the documentation available at:
      https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins`;

const REMOVED: Readonly<Record<string, string>> = {
  gcp: `The gcp auth plugin has been removed.
Please use the "gke-gcloud-auth-plugin" kubectl/client-go credential plugin instead.
See https://cloud.google.com/blog/products/containers-kubernetes/kubectl-auth-changes-in-gke for further details`,
  azure: `The azure auth plugin has been removed.
Please use the https://github.com/Azure/kubelogin kubectl/client-go credential plugin instead.
See https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins for further details`,
};

/** Missing fields of an `exec` entry. */
export function execProblems(userName: string, user: JsonObject): string[] {
  if (at(user, 'exec') === undefined) return [];
  const exec = record(user, 'exec');
  const missing = ['command', 'apiVersion', 'interactiveMode'].filter((field) => text(exec, field) === '');
  const isOld = text(exec, 'apiVersion') === 'client.authentication.k8s.io/v1beta1';
  return missing
    .filter((field) => !(isOld && field === 'interactiveMode'))
    .map((field) => `${field} must be specified for ${userName} to use exec authentication plugin`);
}

/** Why a user with an auth provider gets no credentials. */
export function providerProblem(user: JsonObject): KubectlError | undefined {
  const provider = text(user, 'auth-provider', 'name');
  if (provider === 'oidc') return new RawExit('not simulated: the auth provider oidc', 64);
  if (provider === '') return undefined;
  return new KubectlError(REMOVED[provider] ?? `no Auth Provider found for name ${JSON.stringify(provider)}`);
}

/**
 * The target with the credentials that a plugin prints. A token or a certificate of its own makes the plugin unnecessary.
 * @param exec  the `exec` entry of the user
 * @throws KubectlError
 */
export function* withPluginCredentials(
  context: CommandContext,
  exec: JsonObject,
  target: ConnectionTarget,
): Task<ConnectionTarget> {
  const [command, apiVersion] = [text(exec, 'command'), text(exec, 'apiVersion')];
  if (command === '' || target.token !== undefined || target.clientCertificate !== undefined) return target;
  if (!(yield* isInstalled(context, command))) {
    const hint = text(exec, 'installHint');
    throw failure(`exec: executable ${command} not found${NOT_INSTALLED}${hint === '' ? '' : `\n\n${hint}`}`);
  }
  // A plugin that calls kubectl with the same user would never end.
  if (context.run === undefined || context.env[EXEC_INFO] !== undefined)
    throw new RawExit(`not simulated: the credential plugin ${command} in a container or inside of another plugin`, 64);
  if (text(exec, 'interactiveMode') === 'Always')
    throw new RawExit('not simulated: a credential plugin with interactiveMode Always', 64);
  const cluster = at(exec, 'provideClusterInfo') === true ? { cluster: clusterInfoOf(target) } : {};
  const info = { kind: 'ExecCredential', apiVersion, spec: { ...cluster, interactive: false } };
  const env = Object.fromEntries(
    objects(exec, 'env').map((variable) => [text(variable, 'name'), text(variable, 'value')]),
  );
  const { stdout, exitCode } = yield* context.run([command, ...texts(exec, 'args')], {
    ...env,
    [EXEC_INFO]: JSON.stringify(info),
  });
  if (exitCode !== 0) throw failure(`exec: executable ${command} failed with exit code ${exitCode}`);
  return { ...target, ...credentialsIn(stdout, apiVersion) };
}

function clusterInfoOf({ server, tlsServerName, insecureSkipTlsVerify, certificateAuthority }: ConnectionTarget) {
  return {
    server,
    'tls-server-name': tlsServerName || undefined,
    'insecure-skip-tls-verify': insecureSkipTlsVerify || undefined,
    'certificate-authority-data': certificateAuthority && encodeBase64(certificateAuthority),
    config: null,
  };
}

function* isInstalled(context: CommandContext, command: string): Task<boolean> {
  const folders = context.env['PATH']?.split(':') ?? PATH;
  for (const place of command.includes('/') ? [command] : folders.map((folder) => `${folder}/${command}`))
    if (yield* context.fs.exists(resolvePath(context, place))) return true;
  return false;
}

function failure(why: string): RawExit {
  return new RawExit(`Unable to connect to the server: getting credentials: ${why}`);
}

const TYPE_META = String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`;

/** Reads an ExecCredential. */
function credentialsIn(output: string, apiVersion: string): Partial<ConnectionTarget> {
  const undecodable = (why: string) => failure(`decoding stdout: couldn't get version/kind; json parse error: ${why}`);
  const wrongJson = output.trimStart().startsWith('{') ? jsonSyntaxError(output) : undefined;
  if (wrongJson !== undefined) throw undecodable(wrongJson.message);
  let printed: unknown;
  try {
    printed = parseYaml(output);
  } catch (error) {
    throw failure(`decoding stdout: yaml: ${errorMessage(error)}`);
  }
  if (!isRecord(printed) && printed !== null && printed !== undefined) {
    const kind = Array.isArray(printed) ? 'array' : typeof printed === 'boolean' ? 'bool' : typeof printed;
    throw undecodable(`json: cannot unmarshal ${kind} into Go value of type ${TYPE_META}`);
  }
  const version = text(printed, 'apiVersion') || 'client.authentication.k8s.io/__internal';
  if (version !== apiVersion)
    throw failure(`exec plugin is configured to use API version ${apiVersion}, plugin returned version ${version}`);
  if (at(printed, 'status') === undefined) throw failure("exec plugin didn't return a status field");
  const [token, clientCertificate, clientKey] = ['token', 'clientCertificateData', 'clientKeyData'].map(
    (field) => text(printed, 'status', field) || undefined,
  );
  if (!token && !clientCertificate && !clientKey) throw failure("exec plugin didn't return a token or cert/key pair");
  if (!clientCertificate !== !clientKey) throw failure('exec plugin returned only certificate or key, not both');
  return { token, clientCertificate, clientKey };
}

/** The user's token, given directly or in a file. */
export function* tokenOf(context: CommandContext, user: JsonObject): Task<string | KubectlError | undefined> {
  const token = text(user, 'token');
  const file = text(user, 'tokenFile');
  if (token !== '' || file === '') return token || undefined;
  const path = resolvePath(context, file);
  if (!(yield* context.fs.exists(path))) return new KubectlError(`open ${file}: no such file or directory`);
  return (yield* context.fs.readFile(path)).trim();
}
