/** The learner's programs in one cluster: scripts that run for ever, each in the place of a real component. */

import { joinPath } from '../../platform/path.ts';
import { RequestLog } from '../../shell/laptop/background/request-log.ts';
import { ScriptLog } from '../../shell/laptop/background/script-log.ts';
import type { Supervised } from '../../shell/laptop/background/supervised.ts';
import { SupervisedScript } from '../../shell/laptop/background/supervised-script.ts';
import { startOf } from '../../shell/laptop/gateway/background.ts';
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { Program, ProgramAction, ProgramCopy, ProjectFiles } from '../format/lesson/project.ts';
import { writeFiles } from './files.ts';
import type { OutsideClock } from './outside-command.ts';

/** A program runs beside a copy of the files, so that what it writes is not taken for the learner's work. */
const FOLDER = '/opt/project';

export class Programs {
  readonly log = new ScriptLog();
  readonly requests: RequestLog;
  readonly #gateway: Gateway;
  readonly #outside: OutsideClock | undefined;
  #scripts: Supervised[] = [];
  #started: { readonly programs: readonly Program[]; readonly files: ProjectFiles } = { programs: [], files: {} };

  /** @param outside  runs a real process in the place of each script */
  constructor(gateway: Gateway, outside?: OutsideClock) {
    this.#gateway = gateway;
    this.#outside = outside;
    this.requests = new RequestLog(outside !== undefined);
  }

  /** One for each program and machine, and further copies that a trial has started. */
  get scripts(): readonly Supervised[] {
    return this.#scripts;
  }

  get areScripts(): boolean {
    return this.#outside === undefined;
  }

  get copies(): ProgramCopy[] {
    return this.#scripts.map(({ host, isStarting, name, state }) => ({
      file: name,
      host,
      state: isStarting ? 'running' : state,
    }));
  }

  /** Copies the files to the programs' machines, and starts the programs anew. */
  start(programs: readonly Program[], files: ProjectFiles): void {
    this.stop();
    this.#started = { programs, files };
    this.copyFiles();
    this.#scripts = programs.flatMap(({ file, hosts }) => hosts.map((host) => this.#run(file, host)));
  }

  /** Gives each machine the files of the last start that it lacks, as it may after time was taken back. */
  copyFiles(): void {
    const { files, programs } = this.#started;
    const { now } = this.#gateway.world;
    for (const { file, hosts } of programs)
      for (const host of hosts)
        writeFiles(this.#gateway.forCommand(startOf(file, host, now)), files, host, `${FOLDER}/`);
  }

  stop(): void {
    for (const script of this.#scripts) script.stop();
  }

  /** @returns false if no program is meant */
  act({ action, file, host, before }: ProgramAction): boolean {
    const meant = this.#scripts.filter(
      (each) => each.name === (file ?? each.name) && each.host === (host ?? each.host),
    );
    for (const script of meant) {
      if (action === 'kill') script.kill();
      else if (action === 'stop') script.stop({ kind: 'killed' });
      else if (action === 'pause') script.pause(before);
      else if (action === 'resume') script.resume(before);
      else this.#startCopyOf(script);
    }
    return meant.length > 0;
  }

  /** The copy takes the place of a script that was stopped. */
  #startCopyOf(script: Supervised): void {
    const others = this.#scripts.filter((each) => each !== script || each.state !== 'stopped');
    this.#scripts = [...others, this.#run(script.name, script.host)];
  }

  #run(file: string, host: string): Supervised {
    if (this.#outside) return this.#outside.run(file, this);
    const { from = '' } = this.#started.programs.find((program) => program.file === file) ?? {};
    return new SupervisedScript(this.#gateway, { file, folder: joinPath(FOLDER, from), host }, this);
  }
}
