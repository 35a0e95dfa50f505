/** Damaged protobuf bodies. */
import { body, message } from '../../sim/k8s/api/protobuf-messages.ts';
import { create, differs, namespace, remove, reworded, says, type Table } from '../admission/requests.ts';

const sent = (text: string, bytes: Uint8Array, step = create('protobuf:pods', '')) =>
  says(text, { ...step, bytes: Buffer.from(bytes), contentType: 'application/vnd.kubernetes.protobuf' });
const podOf = (...bytes: readonly number[]) => body('v1', 'Pod', Uint8Array.from(bytes));
const POD = body('v1', 'Pod', message(1, message(1, 'web')));
const overhead = (value: string) =>
  message(2, message(32, Buffer.concat([message(1, 'cpu'), message(2, message(1, value))])));

export const PROTOBUF: Table = {
  'a protobuf body': [
    ...namespace('protobuf'),
    sent('empty data (<empty>)', new Uint8Array()),
    sent('expected prefix [107 56 115 0] ({})', Buffer.from('{}')),
    sent('empty body', POD.subarray(0, 4)),
    sent('(must be of type Pod): unexpected EOF', POD.subarray(0, -7)),
    // 1.34 does not give this error a code.
    reworded('500', '400', sent('unexpected EOF', POD.subarray(0, -7), remove('protobuf:pods/a'))),
    sent('no kind "Pot" is registered', body('v1', 'Pot', new Uint8Array())),
    sent('cannot be handled as a Pod', body('v1', 'Secret', Uint8Array.of(0x0a))),
    sent('wrong wireType = 0 for field ObjectMeta', podOf(0x08, 1)),
    sent('as a Pod: unexpected EOF', podOf(0x0a, 0x7f, 0x0a)),
    sent('as a Pod: unexpected EOF', podOf(0x78, 0x80)),
    sent('as a Pod: unexpected EOF', podOf(0x79, 1)),
    sent('illegal tag 0', podOf(0x02, 0)),
    sent('illegal wireType 6', podOf(0x7e)),
    sent('end group for non-group', podOf(0x0c)),
    sent('integer overflow', podOf(...Array<number>(20).fill(0xff))),
    sent('as a Pod: unexpected EOF', podOf(0x7b)),
    sent('illegal wireType 6', podOf(0x7b, 0x0e)),
    sent('wrong wireType = 6', podOf(0x0e)),
    sent('quantities must match', body('v1', 'Pod', overhead('a'))),
    // Unknown fields are skipped, so validation finds the mistake.
    sent('containers: Required', podOf(...message(1, message(1, 'a')), ...message(15, 'a'), 0x7b, 0x74)),
    differs(
      'we keep embedded JSON as values',
      sent(
        'not simulated: embedded JSON',
        body('apps/v1', 'ControllerRevision', message(2, message(1, '{'))),
        create('protobuf:controllerrevisions', ''),
      ),
    ),
  ],
};
