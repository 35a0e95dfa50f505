/** What `mongod` takes from its arguments and from the file of `--config`. */
import { containerFiles } from '../shared/container-files.ts';
import type { ServerRun } from '../shared/server.ts';

type Run = ServerRun<{ readonly options: ReadonlyMap<string, string> }>;

export function settingsOf(run: Run) {
  const { options } = run.state;
  const path = options.get('config') ?? options.get('f');
  const file = ((path && containerFiles(run).read(path)) ?? '').replace(/#.*/g, '');
  const values = new Map(Array.from(file.matchAll(/\b(\w+): *["']?([^\s"']+)/g), ([, name, value]) => [name, value]));
  const addresses = options.get('bind_ip') ?? values.get('bindIp') ?? '';
  return {
    needsLogin:
      options.has('auth') ||
      options.has('keyFile') ||
      values.get('authorization') === 'enabled' ||
      values.get('keyFile') !== undefined,
    needsTls: /^require/.test(options.get('tlsMode') ?? options.get('sslMode') ?? values.get('mode') ?? ''),
    isReplica:
      options.has('replSet') ||
      values.get('replSetName') !== undefined ||
      run.me.env['MONGODB_REPLICA_SET_MODE'] !== undefined,
    isIpv4Only: !options.has('ipv6') && values.get('ipv6') !== 'true',
    isLocal:
      !options.has('bind_ip_all') && addresses.split(',').every((ip) => /^(127\.0\.0\.1|localhost|::1)$/.test(ip)),
  };
}
