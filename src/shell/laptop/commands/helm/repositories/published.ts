/** Chart repositories that are built in, and the addresses of others that exist. */

import { ADDONS } from '../../../../../sim/addons/addons.ts';
import { APPS } from '../../../../../sim/apps/apps.ts';
import type { PublishedRepository } from '../../../../../sim/k8s/manifests/published-chart.ts';

const declared = [...ADDONS, ...APPS].flatMap(({ repository }) => repository ?? []);

const byName = (a: { readonly name: string }, b: { readonly name: string }) => (a.name < b.name ? -1 : 1);

/** Sorted by name. A repository that is declared several times has the charts of all. */
export const repositories: readonly PublishedRepository[] = declared
  .filter(({ name }, index) => declared.findIndex((other) => other.name === name) === index)
  .map((repository) => ({
    ...repository,
    charts: declared.flatMap(({ name, charts }) => (name === repository.name ? charts : [])).sort(byName),
  }))
  .sort(byName);

/** Hosts that have built-in repositories, and many real ones that are not built in. That of the Dashboard is really gone. */
export const SHARED_HOSTS =
  /^https:\/\/(kubernetes(-sigs)?\.github\.io\/(?!dashboard\b)|raw\.githubusercontent\.com|docs\.(tigera\.io|projectcalico\.org))/;
