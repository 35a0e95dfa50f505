import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { OverloadKinds } from './kinds.ts';

export const overloadSpanish: Sentences<OverloadKinds> = {
  requestIsSlow: ({ subject, client, seconds }) => `${subject} desde ${client} va lento: tarda ${seconds} s.`,
  queuesUp: ({ subject, seconds }) =>
    `${subject} está sobrecargado: las peticiones esperan hasta ${seconds} s por la CPU.`,
  needsCores: ({ needed, granted }) => `Sus peticiones necesitan ${needed} núcleos, y sus pods reciben ${granted}.`,
  multipliesLoad: ({ subject, request }) => `${subject} multiplica la carga: reintenta ${request}, que falla.`,
  isThrottled: ({ subject, limit }) => `${subject} sufre throttling en su límite de CPU de ${limit}.`,
  usesOneCore: ({ subject }) => `${subject} tiene pocos pods para esta carga: cada uno usa un núcleo como máximo.`,
  fillsNode: ({ subject, node }) => `${subject} tiene más trabajo en ${node} que núcleos tiene ese nodo.`,
  takesCores: ({ subject, namespace, node, cores }) =>
    `${subject}${namespace === undefined ? '' : ` (${namespace})`} ocupa ${cores} núcleos de ${node}. Un nodo saturado los reparte según los requests de CPU.`,
};
