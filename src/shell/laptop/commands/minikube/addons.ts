/**
 * `minikube addons`: applies and deletes the objects of the simulated add-ons, under minikube's names for them.
 * @source cmd/minikube/cmd/config/{addons_list,enable,disable}.go, pkg/minikube/assets/addons.go
 */

import { addonObjects } from '../../../../sim/cluster/bootstrap/addon-objects.ts';
import { minikubeStorageObjects } from '../../../../sim/cluster/bootstrap/minikube-storage.ts';
import type { ChosenAddons } from '../../../../sim/cluster/spec/addons.ts';
import { yamlOf } from '../../../../sim/lib/yaml/sorted-yaml.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { knownUrl } from '../../network/urls/known-urls.ts';
import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { quote } from '../../text/bash-text.ts';
import { boxedTable, exitDueTo, type Invocation, kubectl, mainNodeOf, type Subcommand } from './invocation.ts';

interface MinikubeAddon {
  /** The add-on is enabled while a Deployment or StatefulSet of this name exists, or a StorageClass with this provisioner. */
  readonly workload: string;
  manifest(io: CommandIo): string;
  /** A command that ends its installation. */
  readonly finish?: string;
}

const IS_DEFAULT = 'storageclass.kubernetes.io/is-default-class';
const IS_DEFAULT_INGRESS = 'ingressclass.kubernetes.io/is-default-class';

/** As a cluster file installs it. */
const chosen =
  (addons: ChosenAddons) =>
  ({ gateway }: CommandIo) => {
    const { cloud: _, ...spec } = gateway.world.spec;
    const { coredns, kubeProxy } = spec.addons;
    return addonObjects({ ...spec, addons: { coredns, kubeProxy, ...addons } })
      .map(yamlOf)
      .join('---\n');
  };

const published = (path: string) => () => knownUrl(`https://raw.githubusercontent.com/${path}`) ?? '';

const storage = (isWanted: (kind: string) => boolean) => (io: CommandIo) =>
  minikubeStorageObjects(mainNodeOf(io).name)
    .filter(({ kind }) => isWanted(kind))
    .map(yamlOf)
    .join('---\n');

const ADDONS: Readonly<Record<string, MinikubeAddon>> = {
  'csi-hostpath-driver': { workload: 'csi-hostpathplugin', manifest: chosen({ csiHostPath: true }) },
  dashboard: {
    workload: 'kubernetes-dashboard',
    manifest: published('kubernetes/dashboard/master/aio/deploy/recommended.yaml'),
  },
  'default-storageclass': {
    workload: 'k8s.io/minikube-hostpath',
    manifest: storage((kind) => kind === 'StorageClass'),
  },
  // As in minikube, it listens on the ports 80 and 443 of the address that `minikube ip` prints.
  ingress: {
    workload: 'ingress-nginx-controller',
    manifest: (io) =>
      published('kubernetes/ingress-nginx/main/deploy/static/provider/kind/deploy.yaml')()
        .replace('kubernetes.io/os: linux', `kubernetes.io/hostname: ${mainNodeOf(io).name}`)
        .replace('address=localhost', `address=${mainNodeOf(io).ip}`)
        .replace(/^ *externalTrafficPolicy: Local\n/m, '')
        .replace('type: LoadBalancer', 'type: NodePort')
        // As the newest default class, it gets the Ingresses without a class also where another controller runs.
        .replace(/^kind: IngressClass\nmetadata:\n/m, `$&  annotations: { ${IS_DEFAULT_INGRESS}: "true" }\n`),
    // Its webhook can be called only when kube-proxy knows the new endpoint.
    finish: 'kubectl rollout status -n ingress-nginx deployment/ingress-nginx-controller --timeout=6m && sleep 2',
  },
  metallb: { workload: 'metallb-system/controller', manifest: chosen({ metallb: true }) },
  'metrics-server': { workload: 'metrics-server', manifest: chosen({ metricsServer: true }) },
  'storage-provisioner': {
    workload: 'kube-system/storage-provisioner',
    manifest: storage((kind) => kind !== 'StorageClass'),
  },
  'storage-provisioner-rancher': {
    workload: 'local-path-provisioner',
    manifest: published('rancher/local-path-provisioner/master/deploy/local-path-storage.yaml'),
    finish: `kubectl annotate --overwrite storageclass local-path ${IS_DEFAULT}=true`,
  },
  volumesnapshots: { workload: 'snapshot-controller', manifest: chosen({ snapshots: true }) },
};

/** Some objects are accepted only once the add-on's own definitions and webhooks work. */
const APPLY_ATTEMPTS = 12;

export const addonsList: Subcommand = {
  async run({ io }) {
    const names = '{range .items[*]}/{.metadata.namespace}/{.metadata.name} /{.provisioner} {end}';
    const { stdout, stderr, exitCode } = await kubectl(
      io,
      'get',
      'deployments,statefulsets,storageclasses',
      '-A',
      `-ojsonpath=${names}`,
    );
    if (exitCode !== 0) return fail(io, stderr.trimEnd());
    const rows = Object.entries(ADDONS).map(([name, { workload }]) => [
      name,
      'minikube',
      stdout.includes(`/${workload} `) ? 'enabled' : 'disabled',
    ]);
    io.stdout(boxedTable(['ADDON NAME', 'PROFILE', 'STATUS'], rows));
    return 0;
  },
};

function withAddon(
  verb: string,
  work: (io: CommandIo, addon: MinikubeAddon, name: string) => Promise<number>,
): Subcommand {
  function run({ io, words, operands }: Invocation) {
    const [name = ''] = operands;
    if (operands.length !== 1) return exitDueTo(io, 'MK_USAGE', `usage: minikube addons ${verb} ADDON_NAME`);
    const addon = Object.hasOwn(ADDONS, name) ? ADDONS[name] : undefined;
    if (addon !== undefined) return work(io, addon, name);
    return notSimulated(io, `the add-on ${name} of minikube\n${words.addons(Object.keys(ADDONS).join(', '))}`);
  }
  return { takesOperands: true, run };
}

export const addonsEnable = withAddon('enable', async (io, addon, name) => {
  const line = `kubectl apply -f - <<<${quote(addon.manifest(io))}`;
  let result = await io.run(line);
  for (let attempt = 1; result.exitCode !== 0 && attempt < APPLY_ATTEMPTS && !io.signal.aborted; attempt++) {
    await io.gateway.sleep(10_000, io.signal);
    result = await io.run(line);
  }
  if (result.exitCode === 0 && addon.finish !== undefined) {
    io.stdout(`* Verifying ${name} addon...\n`);
    result = await io.run(addon.finish);
  }
  if (io.signal.aborted) return INTERRUPTED;
  if (result.exitCode !== 0) return exitDueTo(io, 'MK_ADDON_ENABLE', `enable failed: ${result.stderr}`);
  io.stdout(`* The '${name}' addon is enabled\n`);
  return 0;
});

/** A cluster that has a default StorageClass, or one called `standard`, keeps it. */
export async function enableDefaultStorage(io: CommandIo): Promise<void> {
  const { stdout, exitCode } = await kubectl(io, 'get', 'storageclasses', '--no-headers');
  if (exitCode !== 0 || /^standard |\(default\)/m.test(stdout)) return;
  const applied = await io.run(`kubectl apply -f - <<<${quote(storage(() => true)(io))}`);
  if (applied.exitCode !== 0) {
    io.stderr(`! Enabling 'storage-provisioner' returned an error: ${applied.stderr}`);
    return;
  }
  // It may never be ready, as in a cluster without a pod network.
  await kubectl(io, 'rollout', 'status', '-n', 'kube-system', 'deployment/storage-provisioner', '--timeout=1m');
  io.stdout('* Enabled addons: storage-provisioner, default-storageclass\n');
}

export const addonsDisable = withAddon('disable', async (io, addon, name) => {
  const { stderr } = await io.run(`kubectl delete --ignore-not-found -f - <<<${quote(addon.manifest(io))}`);
  // If a kind is unknown, none of its objects is left.
  const problems = stderr.split('\n').filter((line) => !/^$|^Warning|no matches for kind|ensure CRDs/.test(line));
  if (problems.length > 0) return exitDueTo(io, 'MK_ADDON_DISABLE', `disable failed: ${problems.join('\n')}`);
  io.stdout(`* The '${name}' addon is disabled\n`);
  return 0;
});
