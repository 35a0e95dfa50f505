import type { Sentences } from '../../diagnosis/finding.ts';
import type { PrometheusOperatorKinds } from './finding-kinds.ts';

export const english: Sentences<PrometheusOperatorKinds> = {
  monitorIgnored: ({ subject, monitor, field, selector }) =>
    `${subject} does not select ${monitor}: its ${field} is ${selector}.`,
  monitorFindsNone: ({ subject, objectKind, selector }) =>
    `${subject} finds no ${objectKind} with the labels ${selector}.`,
  monitorWithoutPort: ({ subject, objectKind, port }) =>
    `${subject} wants the port ${port}, but no ${objectKind} that it selects has a port of that name.`,
};
