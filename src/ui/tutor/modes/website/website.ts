/** The switches of the first screen. Each runs the command that an administrator would type; the rest follows from the simulation. */

import { openCluster } from '../../../../lessons/start/open-cluster.ts';
import type { Prepared } from '../../../../lessons/start/prepare.ts';
import type { Files } from '../../../../platform/files.ts';
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import type { Bilingual, Language } from '../../../../sim/lib/language.ts';
import type { Switch } from '../../../pictures/controls/control.ts';
import { deletionOf } from '../../../pictures/controls/objects.ts';
import { switchOf } from '../../../pictures/controls/switches.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Focus } from '../../../pictures/subject/focus.ts';
import { podsOfEntry } from '../../../pictures/subject/workloads.ts';
import { WorldProvider } from '../../live-cluster/provider.ts';
import { type Flip, switchAfter } from './website-key.ts';
import { visitFromLaptop, websiteLesson, websiteSpeed, websiteSwitches } from './website-world.ts';

export interface WebsiteView {
  readonly picture: ByNodeScene;
  readonly switches: readonly Switch[];
  /** The place of the switch that was used last. */
  readonly touched?: string | undefined;
  /** The last command and what it has printed. */
  readonly line: string;
  readonly output: string;
}

/** The build keeps the first view for the static page. Its trips are a recording. */
export type WebsiteViews = Bilingual<WebsiteView>;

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
function openWebsiteCluster(files?: Files): Promise<Prepared> {
  return openCluster(websiteLesson, websiteLesson.world.seed, {}, files);
}

/** The first screen's cluster, for the sandbox. */
export async function openWebsite(files?: Files): Promise<Prepared> {
  const prepared = await openWebsiteCluster(files);
  await prepared.shell.runScript(visitFromLaptop);
  return prepared;
}

export async function openWelcomeWebsite(files?: Files): Promise<Website> {
  const { world, gateway, shell } = await openWebsiteCluster(files);
  const options = { world, gateway, speed: websiteSpeed, earliestUs: world.now };
  return new Website(new WorldProvider({ ...options, openShell: () => shell, focus: () => focus }));
}

/** A method that changes the cluster resolves when its command has ended. */
export class Website {
  readonly cluster: WorldProvider;
  /** The switch that was used last, for the caption. Its position is read from the cluster. */
  #touched: { readonly id: string; readonly line: string; readonly inputs: number } | undefined;
  #line = '';
  #output = '';
  #queue = Promise.resolve();
  /** Without etcd, kubectl waits for a long time. The next click interrupts it. */
  #kubectl = new AbortController();

  constructor(cluster: WorldProvider) {
    this.cluster = cluster;
  }

  readonly view = (language: Language): WebsiteView => ({
    picture: this.cluster.stage(language, true),
    switches: websiteSwitches.flatMap((id) => switchOf(this.cluster.world.kernel.state, id, language)),
    touched: this.#touched?.id,
    line: this.#line,
    output: this.#output,
  });

  /** @returns undefined also if a rewind has taken it back */
  lastFlip(): Flip | undefined {
    const touched = this.#touched;
    if (!touched || this.cluster.world.inputCount <= touched.inputs) return undefined;
    return { id: touched.id, line: touched.line, isOff: this.#switchOf(touched.id)?.isOn === false };
  }

  /** @param isOn  the wanted position; by default the other one */
  flip(id: string, isOn?: boolean): Promise<void> {
    return this.#flip(() => id, isOn);
  }

  /** Flips the switch that `switchAfter` names. */
  flipNext(): Promise<void> {
    return this.#flip(() => switchAfter(this.lastFlip()) ?? this.#bestPod()?.spec.nodeName ?? 'node-1');
  }

  deletePod(): Promise<void> {
    this.#kubectl.abort();
    this.#kubectl = new AbortController();
    return this.#run(() => {
      const pod = this.#bestPod();
      return pod && deletionOf(pod, 'en')[0]?.line;
    }, this.#kubectl);
  }

  /** @param choose  is called when the earlier commands have ended */
  #flip(choose: () => string, isOn?: boolean): Promise<void> {
    this.#kubectl.abort();
    return this.#run(() => {
      const control = this.#switchOf(choose());
      if (!control || control.isOn === isOn) return undefined;
      this.#touched = { id: control.at, line: control.line, inputs: this.cluster.world.inputCount };
      return control.line;
    });
  }

  /** @param command  returns undefined if there is nothing to do */
  #run(command: () => string | undefined, { signal } = new AbortController()): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      const line = signal.aborted ? undefined : command();
      if (line === undefined) return;
      [this.#line, this.#output] = [line, ''];
      const write = (text: string) => {
        this.#output += text;
      };
      await this.cluster.shell().run(line, write, signal);
    });
    return this.#queue;
  }

  #switchOf(id: string): Switch | undefined {
    return switchOf(this.cluster.world.kernel.state, id, 'en')[0];
  }

  /** A pod of the website that is not being deleted, if possible a ready one. */
  #bestPod(): Pod | undefined {
    const pods = podsOfEntry(this.cluster.world, 'pods/default/app=web').filter(
      ({ metadata }) => !metadata.deletionTimestamp,
    );
    return pods.find((pod) => isTrue(pod, 'Ready')) ?? pods[0];
  }
}
