/** The switches of the first page. Each runs the command that an administrator would type; the rest follows from the simulation. */
import { openCluster } from '../../../lessons/start/open-cluster.ts';
import type { Files } from '../../../platform/files.ts';
import { WorldProvider } from '../cluster/provider.ts';
import type { Panorama } from '../panorama/panorama.ts';
import type { Focus } from '../scene/focus.ts';
import type { Language } from '../text/language.ts';
import type { ClusterProvider } from '../view.ts';
import { demoLesson, demoSpeed } from './demo-world.ts';

export interface DemoView {
  readonly picture: Panorama;
  /** The switches that are off, the latest last: parts such as `cp-1/etcd`, and machines such as `node-1`. */
  readonly off: readonly string[];
  /** The last command and what it has printed. */
  readonly line: string;
  readonly output: string;
}

/** The build keeps the first view for the static page. */
export type DemoViews = Readonly<Record<Language, DemoView>>;

export interface Demo {
  readonly cluster: ClusterProvider;
  view(language: Language): DemoView;
  /** These resolve when their command has ended. */
  flip(id: string): Promise<void>;
  deletePod(): Promise<void>;
}

const focus: Focus = {
  lesson: {
    goals: {},
    mode: 'fix',
    picture: ['pod/visitor', 'rules', 'service/web'],
    requests: 'visitor',
    track: 'tour',
  },
  isSecret: false,
  goals: {},
};

/** @param files  without them, the cluster is booted instead of read from its snapshot */
export async function openDemo(files?: Files): Promise<Demo> {
  const { world, gateway, shell } = await openCluster(demoLesson, demoLesson.world.seed, {}, files);
  const cluster = new WorldProvider({
    world,
    gateway,
    openShell: () => shell,
    speed: demoSpeed,
    earliestUs: world.now,
    focus: () => focus,
  });
  let positions: { readonly atUs: number; readonly off: readonly string[] }[] = [];
  const off = () => {
    // The switches go back with a rewind.
    positions = positions.filter(({ atUs }) => atUs <= world.now);
    return positions.at(-1)?.off ?? [];
  };
  const pods = () => cluster.cluster().pods.filter(({ name }) => name.startsWith('web-'));
  let [line, output] = ['', ''];
  let queue = Promise.resolve();
  /** Without etcd, kubectl waits for a long time. The next click interrupts it. */
  let kubectl = new AbortController();

  const run = (command: () => string, { signal } = new AbortController()) => {
    queue = queue.then(async () => {
      if (signal.aborted) return;
      [line, output] = [command(), ''];
      const write = (text: string) => {
        output += text;
      };
      await cluster.shell().run(line, write, signal);
    });
    return queue;
  };
  return {
    cluster,
    view: (language) => ({ picture: cluster.panorama(language, true), off: off(), line, output }),
    flip(id) {
      const isOn = off().includes(id);
      // A machine starts its kubelet when it boots.
      const others = off().filter((each) => each !== id && each !== `${id}/kubelet`);
      positions.push({ atUs: world.now, off: isOn ? others : [...others, id] });
      kubectl.abort();
      return run(() => switchCommand(id, isOn, cluster.faults.broken()));
    },
    deletePod() {
      kubectl.abort();
      kubectl = new AbortController();
      const name = () => (pods().find(({ health }) => health === 'good') ?? pods()[0])?.name ?? '-l app=web';
      return run(() => `kubectl delete pod ${name()} --wait=false`, kubectl);
    },
  };
}

function switchCommand(id: string, isOn: boolean, faults: readonly string[]): string {
  const [host, program] = id.split('/');
  if (program === undefined)
    return isOn ? `fault heal ${faults.indexOf(`power ${host}`) + 1}` : `fault inject power ${host}`;
  if (program === 'kubelet') return `ssh ${host} systemctl ${isOn ? 'start' : 'stop'} kubelet`;
  // The kubelet would restart a killed kube-proxy, and removing its DaemonSet needs the control plane.
  if (program === 'kube-proxy') return `ssh ${host} pkill -${isOn ? 'CONT' : 'STOP'} kube-proxy`;
  const [from, to] = isOn ? ['/root', '/etc/kubernetes/manifests'] : ['/etc/kubernetes/manifests', '/root'];
  return `ssh ${host} mv ${from}/${program}.yaml ${to}/`;
}
