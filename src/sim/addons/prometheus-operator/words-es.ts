import type { Sentences } from '../../diagnosis/finding.ts';
import type { PrometheusOperatorKinds } from './finding-kinds.ts';

export const spanish: Sentences<PrometheusOperatorKinds> = {
  monitorIgnored: ({ subject, monitor, field, selector }) =>
    `${subject} no selecciona ${monitor}: su ${field} es ${selector}.`,
  monitorFindsNone: ({ subject, objectKind, selector }) =>
    `${subject} no encuentra ningún ${objectKind} con las etiquetas ${selector}.`,
  monitorWithoutPort: ({ subject, objectKind, port }) =>
    `${subject} pide el puerto ${port}, pero ningún ${objectKind} que selecciona tiene un puerto con ese nombre.`,
};
