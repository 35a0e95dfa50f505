/** The platform for Node and its terminal. */
import type { Brotli, Platform, Program } from '../../platform/platform.ts';
import { openDevice } from './device.ts';
import { nodeFiles } from './files.ts';

export function createNodePlatform(environment: Readonly<Record<string, string | undefined>>): Platform {
  const { TERM, TERM_PROGRAM } = environment;
  return {
    files: nodeFiles,
    program,
    brotli,
    canCopy: TERM !== 'linux' && TERM_PROGRAM !== 'Apple_Terminal',
    openDevice,
    openFolder: async (path) => (await import('./folder/shared-folder.ts')).openSharedFolder(path),
    openConversation: async (options) => (await import('./conversation.ts')).openConversation(options, TERM === 'dumb'),
  };
}

const program: Program = {
  id: process.pid,
  exit: (status) => process.exit(status),
  onExit: (listener) => void process.once('exit', listener),
  onBug(listener) {
    process.on('uncaughtException', listener);
    process.on('unhandledRejection', listener);
  },
  complain: (text) => void process.stderr.write(text),
};

const brotli: Brotli = {
  pack(bytes) {
    const { brotliCompressSync, constants } = zlib();
    return brotliCompressSync(bytes, {
      params: { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_LGWIN]: 22 },
    });
  },
  unpack: (packed, maxBytes) => zlib().brotliDecompressSync(packed, { maxOutputLength: maxBytes }),
};

/** Loaded lazily, because the first frame does not need it. */
const zlib = () => process.getBuiltinModule('node:zlib');
