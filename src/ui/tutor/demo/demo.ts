/** The switches of the first screen. Each runs the command that an administrator would type; the rest follows from the simulation. */
import { openCluster } from '../../../lessons/start/open-cluster.ts';
import type { Prepared } from '../../../lessons/start/prepare.ts';
import type { Files } from '../../../platform/files.ts';
import type { PodView } from '../cluster/parts-view.ts';
import { WorldProvider } from '../cluster/provider.ts';
import type { Panorama } from '../panorama/panorama.ts';
import type { Focus } from '../scene/focus.ts';
import type { Language } from '../text/language.ts';
import type { ClusterProvider } from '../view.ts';
import { type Flip, switchAfter } from './demo-key.ts';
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

/** The switches after one of them was flipped. */
interface Position extends Flip {
  readonly atUs: number;
  readonly off: readonly string[];
}

const focus: Focus = {
  lesson: {
    goals: {},
    mode: 'fix',
    picture: ['stage', 'pod/visitor', 'rules', 'service/web'],
    requests: 'visitor',
    track: 'tour',
  },
  isSecret: false,
  goals: {},
};

/** @param files  without them, the cluster is booted instead of read from its snapshot */
export function openWebsite(files?: Files): Promise<Prepared> {
  return openCluster(demoLesson, demoLesson.world.seed, {}, files);
}

export async function openDemo(files?: Files): Promise<Demo> {
  const { world, gateway, shell } = await openWebsite(files);
  const options = { world, gateway, speed: demoSpeed, earliestUs: world.now };
  return new Demo(new WorldProvider({ ...options, openShell: () => shell, focus: () => focus }));
}

/** A method that changes the cluster resolves when its command has ended. */
export class Demo {
  readonly cluster: ClusterProvider;
  #positions: readonly Position[] = [];
  #line = '';
  #output = '';
  #queue = Promise.resolve();
  /** Without etcd, kubectl waits for a long time. The next click interrupts it. */
  #kubectl = new AbortController();

  constructor(cluster: ClusterProvider) {
    this.cluster = cluster;
  }

  readonly view = (language: Language): DemoView => ({
    picture: this.cluster.panorama(language, true),
    off: this.#position()?.off ?? [],
    line: this.#line,
    output: this.#output,
  });

  lastFlip(): Flip | undefined {
    return this.#position();
  }

  flip(id: string): Promise<void> {
    return this.#flip(() => id);
  }

  /** Flips the switch that `switchAfter` names. */
  flipNext(): Promise<void> {
    return this.#flip(() => switchAfter(this.lastFlip()) ?? this.#nodeOfWebsite());
  }

  deletePod(): Promise<void> {
    this.#kubectl.abort();
    this.#kubectl = new AbortController();
    return this.#run(() => `kubectl delete pod ${this.#bestPod()?.name ?? '-l app=web'} --wait=false`, this.#kubectl);
  }

  /** @param choose  is called when the earlier commands have ended */
  #flip(choose: () => string): Promise<void> {
    this.#kubectl.abort();
    return this.#run(() => {
      const [id, before] = [choose(), this.#position()?.off ?? []];
      const isOff = !before.includes(id);
      // A machine starts its kubelet when it boots.
      const others = before.filter((each) => each !== id && each !== `${id}/kubelet`);
      const line = switchCommand(id, !isOff, this.cluster.faults.broken());
      const off = isOff ? [...others, id] : others;
      this.#positions = [...this.#positions, { id, isOff, line, off, atUs: this.cluster.moment().atUs }];
      return line;
    });
  }

  #run(command: () => string, { signal } = new AbortController()): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      if (signal.aborted) return;
      [this.#line, this.#output] = [command(), ''];
      const write = (text: string) => {
        this.#output += text;
      };
      await this.cluster.shell().run(this.#line, write, signal);
    });
    return this.#queue;
  }

  /** The switches go back with a rewind. */
  #position(): Position | undefined {
    const nowUs = this.cluster.moment().atUs;
    this.#positions = this.#positions.filter(({ atUs }) => atUs <= nowUs);
    return this.#positions.at(-1);
  }

  /** A pod of the website, if possible a ready one. */
  #bestPod(): PodView | undefined {
    const pods = this.cluster.cluster().pods.filter(({ name }) => name.startsWith('web-'));
    return pods.find(({ health }) => health === 'good') ?? pods[0];
  }

  #nodeOfWebsite(): string {
    return this.#bestPod()?.node || 'node-1';
  }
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
