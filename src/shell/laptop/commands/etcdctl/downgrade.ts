/** `etcdctl downgrade validate|enable|cancel` @source etcd:etcdctl/ctlv3/command/downgrade_command.go */
import type { CommandIo } from '../../context/command.ts';
import type { EtcdClient } from './client.ts';
import { BAD_ARGS, EtcdctlError } from './errors.ts';
import { unsupported } from './key-values.ts';
import type { EtcdctlOptions } from './options.ts';
import { jsonHeader, toJson } from './print.ts';

const WORDS = { VALIDATE: 'validate', ENABLE: 'enable', CANCEL: 'cancel' } as const;

export const downgrade =
  (action: keyof typeof WORDS) =>
  async (client: EtcdClient, { args, output }: EtcdctlOptions, io: CommandIo): Promise<number> => {
    const [target = ''] = args;
    if (action !== 'CANCEL') {
      if (args.length !== 1) {
        throw new EtcdctlError(args.length === 0 ? 'TARGET_VERSION not provided' : 'too many arguments', BAD_ARGS);
      }
      if (target === '') throw new EtcdctlError('target version not provided', BAD_ARGS);
    }
    const request = { method: 'Downgrade', action, version: action === 'CANCEL' ? '' : target } as const;
    const { header, version } = await client.must('Downgrade', request);
    if (output === 'json') io.stdout(`${toJson({ header: jsonHeader(header), version })}\n`);
    else if (output === 'simple') io.stdout(`Downgrade ${WORDS[action]} success, cluster version ${version}\n`);
    else throw unsupported(output);
    return 0;
  };
