/** `--web.config.file` of Prometheus and Alertmanager. Passwords and TLS decide who is let in, so a server that has them lets nobody in. */
import type { Io } from '../../kernel/io.ts';
import { has } from '../../lib/fields.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { loadYaml } from '../../lib/yaml/load.ts';

const FLAG = '--web.config.file';

/** The real programs also read the file for each request. */
export function refusalByWebConfig(io: Io, args: readonly string[]): AppResponse | undefined {
  const at = args.findIndex((arg) => arg.split('=')[0] === FLAG);
  const content = at < 0 ? '' : io.readFile(args[at]?.slice(FLAG.length + 1) || (args[at + 1] ?? ''));
  const yaml = content ? loadYaml(content) : undefined;
  const setting = ['basic_auth_users', 'tls_server_config'].find((name) => yaml?.ok && has(yaml.value, name));
  return setting === undefined ? undefined : { status: 501, body: `not simulated: ${setting} in ${FLAG}\n` };
}
