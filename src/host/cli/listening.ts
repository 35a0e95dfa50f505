/** The flags `--host` and `--port` of `web` and `learn --room`. */
import type { Listening } from '../serve/page/page-server.ts';
import type { Parsed } from './flags.ts';
import { wholeNumber } from './numbers.ts';

/** @returns an error message for a wrong value */
export function listeningFrom({ values }: Parsed): Listening | string {
  const [host, asked] = [values.get('host'), values.get('port')];
  const port = asked === undefined ? undefined : wholeNumber(asked, 0, 65_535);
  if (asked !== undefined && port === undefined)
    return `--port takes a whole number from 0 to 65535, not ${JSON.stringify(asked)}.`;
  // Node would listen on all addresses for an empty host.
  if (host !== undefined && !/^[\w.:%-]+$/.test(host))
    return `--host takes an address of this computer, such as 0.0.0.0 for all of them, not ${JSON.stringify(host)}.`;
  return { host, port };
}

/** Whether only this computer can reach that `--host`. Any other name may lead to the network. */
export function isOwnComputer(host = '127.0.0.1'): boolean {
  return /^(?:127(?:\.\d+){3}|::1|localhost)$/.test(host);
}
