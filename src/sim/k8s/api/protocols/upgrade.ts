/** Only `serve` can switch a connection to another protocol. Inside the simulation, a request is always one of plain HTTP. */
import { type HttpRequest, isOn, isProxyPath } from '../http.ts';
import { notSimulated } from '../status.ts';

/**
 * Adds a refusal to a request for which a real API server would switch the protocol.
 * @param upgrade  the header of that name
 */
export function refusingUpgrade(request: HttpRequest, upgrade = ''): HttpRequest {
  const { path, query } = request;
  const isSwitched =
    /websocket|spdy/i.test(upgrade) && (isProxyPath(path) || isOn(query, 'watch') || /\/pods\/[^/]+\/log$/.test(path));
  return isSwitched ? { ...request, problem: notSimulated('upgrading this connection') } : request;
}
