/**
 * Validation of what drivers report about the devices of a claim.
 * @source pkg/apis/resource/validation/validation.go validateDeviceStatus
 */

import { formatIp, parseCidr, parseIp } from '../../../../lib/address.ts';
import { list, record } from '../../../../lib/fields.ts';
import { isRecord } from '../../../../lib/is-record.ts';
import { type FieldError, invalid, tooLong } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel } from '../../names.ts';
import { validateCount, validateStandardConditions, validateUnique } from '../common-validation.ts';
import { type Fields, itemsIn, textIn, textsIn } from '../fields.ts';
import { validateDriverName } from '../pods/volume-source-validation.ts';
import { validatePoolName } from './device-slice.ts';

const MAX_DATA = 10_240;

const idOf = ({ driver, pool, device, shareID }: Fields) => ({
  Driver: textIn(driver),
  Pool: textIn(pool),
  Device: textIn(device),
  ShareID: textIn(shareID),
});
const keyOf = (device: Fields) => JSON.stringify(idOf(device));

export function validateDeviceStatuses(errors: FieldError[], given: unknown, allocated: readonly Fields[]): void {
  const statuses = itemsIn(given);
  const keys = statuses.map(keyOf);
  for (const [i, status] of statuses.entries()) {
    const at = `status.devices[${i}]`;
    validateDeviceId(errors, status, at);
    if (!allocated.some((device) => keyOf(device) === keys[i]))
      errors.push(invalid(at, idOf(status), 'must be an allocated device in the claim'));
    validateCount(errors, list(status['conditions']), 8, `${at}.conditions`);
    validateStandardConditions(errors, status['conditions'], `${at}.conditions`);
    if (status['data'] !== undefined && status['data'] !== null) validateData(errors, status['data'], `${at}.data`);
    validateNetwork(errors, record(status['networkData']), `${at}.networkData`);
  }
}

export function validateDeviceId(errors: FieldError[], { driver, pool, device }: Fields, field: string): void {
  validateDriverName(errors, textIn(driver), `${field}.driver`);
  validatePoolName(errors, textIn(pool), `${field}.pool`);
  pushComplaints(errors, `${field}.device`, textIn(device), isDnsLabel(textIn(device)));
}

/** Validates the JSON that only a driver understands. */
export function validateData(errors: FieldError[], data: unknown, field: string): void {
  if (JSON.stringify(data).length > MAX_DATA) errors.push(tooLong(field, MAX_DATA));
  else if (!isRecord(data)) errors.push(invalid(field, '<value omitted>', 'must be a valid JSON object'));
}

function validateNetwork(errors: FieldError[], network: Fields, field: string): void {
  const addresses = textsIn(network['ips']);
  if (!validateCount(errors, addresses, 16, `${field}.ips`)) return;
  for (const [i, address] of addresses.entries())
    pushComplaints(errors, `${field}.ips[${i}]`, address, isInterfaceAddress(address));
  validateUnique(errors, addresses, (i) => `${field}.ips[${i}]`);
}

function isInterfaceAddress(text: string): readonly string[] {
  const [address = '', bits] = text.split('/');
  const ip = parseIp(address);
  if (ip === undefined || parseCidr(text) === undefined)
    return ['must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)'];
  const canonical = `${formatIp(ip)}/${Number(bits)}`;
  return text === canonical ? [] : [`must be in canonical form ("${canonical}")`];
}
