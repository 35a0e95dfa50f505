import type { Sentences } from '../../diagnosis/finding.ts';
import type { PrometheusKinds } from './finding-kinds.ts';

export const english: Sentences<PrometheusKinds> = {
  scrapeConfigIgnored: ({ subject, error }) =>
    `${subject} still works with its old settings, because it cannot read the new ones: ${error}`,
  noMetrics: ({ subject, url, error }) => `${subject} gets no metrics from ${url}: ${error}`,
};
