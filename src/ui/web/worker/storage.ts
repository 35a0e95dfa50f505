/** Keeps the tutor's files in IndexedDB, and tells other tabs of each change so that they do not overwrite it. */
export interface StoredFile {
  readonly text: string;
  readonly changedAtMs: number;
}

interface FileStorage {
  readonly files: ReadonlyMap<string, StoredFile>;
  /** @param file  undefined removes it */
  store(path: string, file: StoredFile | undefined): void;
  /** Tries the failed changes again. @returns whether all changes so far are written */
  flush(): Promise<boolean>;
}

interface StorageListeners {
  readonly onOtherTab: (path: string, file: StoredFile | undefined) => void;
  /** Gets false if the browser forbids storage or it is full, and true once all files are stored again. */
  readonly onResult: (isStored: boolean) => void;
}

const name = 'k8s-descompuesto';

export async function openStorage({ onOtherTab, onResult }: StorageListeners): Promise<FileStorage> {
  let wasStored = true;
  const tell = (isStored: boolean) => {
    if (isStored !== wasStored) onResult(isStored);
    wasStored = isStored;
  };
  try {
    const opening = indexedDB.open(name, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore('files');
    const database = await resultOf(opening);
    const stored = database.transaction('files').objectStore('files');
    const [paths, contents] = await Promise.all([resultOf(stored.getAllKeys()), resultOf(stored.getAll())]);
    const tabs = new BroadcastChannel(name);
    /** The last change of each file, until it is written. */
    const unwritten = new Map<string, { readonly file: StoredFile | undefined; hasFailed: boolean }>();
    tabs.onmessage = ({ data }) => {
      unwritten.delete(data.path);
      onOtherTab(data.path, data.file);
    };
    const write = (path: string, file: StoredFile | undefined) =>
      new Promise((resolve, reject) => {
        const transaction = database.transaction('files', 'readwrite');
        transaction.oncomplete = resolve;
        transaction.onabort = reject;
        if (file) transaction.objectStore('files').put(file, path);
        else transaction.objectStore('files').delete(path);
        transaction.commit();
      });
    let lastWrite: Promise<unknown> = Promise.resolve();
    const start = (path: string, file: StoredFile | undefined) => {
      const change = { file, hasFailed: false };
      unwritten.set(path, change);
      const writing = write(path, file).then(
        () => {
          if (unwritten.get(path) === change) unwritten.delete(path);
          if (unwritten.size === 0) tell(true);
        },
        () => {
          change.hasFailed = true;
          tell(false);
        },
      );
      lastWrite = Promise.all([lastWrite, writing]).then(() => {});
    };
    const retry = () => {
      for (const [path, { file, hasFailed }] of unwritten) if (hasFailed) start(path, file);
    };
    return {
      files: new Map(paths.map((path, index) => [String(path), contents[index]])),
      store(path, file) {
        start(path, file);
        retry();
        tabs.postMessage({ path, file });
      },
      async flush() {
        retry();
        await lastWrite;
        return ![...unwritten.values()].some(({ hasFailed }) => hasFailed);
      },
    };
  } catch {
    return { files: new Map(), store: () => tell(false), flush: async () => false };
  }
}

function resultOf<Result>(request: IDBRequest<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}
