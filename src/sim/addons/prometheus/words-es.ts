import type { Sentences } from '../../diagnosis/finding.ts';
import type { PrometheusKinds } from './finding-kinds.ts';

export const spanish: Sentences<PrometheusKinds> = {
  scrapeConfigIgnored: ({ subject, error }) =>
    `${subject} sigue con su configuración anterior, porque no puede leer la nueva: ${error}`,
  noMetrics: ({ subject, url, error }) => `${subject} no recibe métricas de ${url}: ${error}`,
};
