import { globSync, rmSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import { machineFault } from '#lib/model/machine-fault.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import { readJsonFile } from '#lib/runtime/json-file.ts';
import { reportDamage, writeFailed } from '#lib/runtime/troubles.ts';

import { Collection } from './collection.ts';
import type { ObjectKind, StagedEdit } from './collection.ts';
import { OBJECTS_FILE } from './contents.ts';
import { isPostgresFailure } from './postgres/settings.ts';
import type { ObjectEdit, ObjectRow, ObjectStore } from './state/object-store.ts';
import { SqliteObjects } from './state/sqlite-objects.ts';

const FAILURE_MS: Ms = 10_000;

/** All objects stay in memory, where they take about three times the size of their JSON. */
const MAX_KIND_MIB = 32;

const keyOf = ({ kind, id }: ObjectEdit): string => `${kind} ${id}`;

const byKey = (rows: readonly ObjectRow[]): Map<string, ObjectRow> =>
  new Map(rows.map((row) => [keyOf(row), row]));

/** The objects of all features: read from memory, and changed in transactions of an `ObjectStore`, one at a time. */
export class Objects {
  readonly #folder: string;
  readonly #commit: ObjectStore['commit'];
  /** What is stored; null: it couldn't be read. */
  #rows: Map<string, ObjectRow> | null;
  readonly #collections = new Map<string, Pick<Collection<unknown>, 'load'>>();
  readonly #imported: Collection<string>;
  /** Edits that are in effect, but not stored yet. */
  readonly #unsaved = new Map<string, ObjectEdit>();
  /** Whether some of them shouldn't wait for the next change. */
  #isDue = false;
  /** Imported files, which are deleted after the next commit. */
  readonly #formerFiles = new Set<string>();
  #staged: StagedEdit[] | null = null;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(folder: string, rows: readonly ObjectRow[] | null, commit: ObjectStore['commit']) {
    this.#folder = folder;
    this.#rows = rows && byKey(rows);
    this.#commit = commit;
    this.#imported = this.collection({ name: 'imported_file', schema: z.string(), idOf: (name) => name });
  }

  /** Opens a kind; call it once. Rows that don't fit its schema are reported, and stay in the store. */
  collection<T>(kind: ObjectKind<T>): Collection<T> {
    const rows = this.stored().filter((row) => row.kind === kind.name);
    const collection = new Collection(kind, rows, (edit) => {
      if (this.#staged === null) throw new Error(`${kind.name} was edited outside of a change`);
      this.#staged.push(edit);
    });
    const invalid = rows.map(({ id }) => id).filter((id) => collection.get(id) === undefined);
    if (invalid.length > 0)
      reportDamage(
        path.join(this.#folder, OBJECTS_FILE),
        `Invalid rows of ${kind.name} aren’t used: ${invalid.join(', ')}.`,
      );
    this.#collections.set(kind.name, collection);
    return collection;
  }

  stored(): ObjectRow[] {
    return [...(this.#rows?.values() ?? [])];
  }

  /**
   * Follows what another replica has stored. Of the edits that wait, only new objects stay, such as a login: the use of
   * a token must not bring it back.
   * @returns whether anything has changed
   */
  reload(rows: readonly ObjectRow[]): boolean {
    const [before, next] = [this.stored(), byKey(rows)];
    for (const key of this.#unsaved.keys())
      if (next.has(key) || this.#rows?.has(key) === true) this.#unsaved.delete(key);
    this.#rows = next;
    const created = [...this.#unsaved.values()].flatMap(({ kind, id, value }) =>
      value === null ? [] : { kind, id, value },
    );
    let hasChanged = false;
    for (const [name, collection] of this.#collections) {
      const isOwn = ({ kind }: ObjectRow): boolean => kind === name;
      if (isDeepStrictEqual(before.filter(isOwn), rows.filter(isOwn))) continue;
      collection.load([...rows, ...created].filter(isOwn));
      hasChanged = true;
    }
    return hasChanged;
  }

  /** Stores again what a store has lost. @param rows what it has now; nobody else may have written to it */
  rewrite(rows: readonly ObjectRow[]): void {
    const found = byKey(rows);
    for (const [key, row] of byKey([...rows, ...this.stored()])) {
      const value = this.#rows?.get(key)?.value ?? null;
      if (value === found.get(key)?.value || this.#unsaved.has(key)) continue;
      this.#unsaved.set(key, { ...row, value });
      this.#isDue = true;
    }
  }

  /**
   * Runs synchronous work after all earlier changes. Its edits take effect together, once they are stored.
   * @throws what the work throws, or with code `unavailable` or `too-large`; nothing has changed then
   */
  change<T>(work: () => T): Promise<T> {
    return this.#inTurn(async () => {
      const { result, edits } = this.#stage(work);
      this.#checkSize(edits);
      if (edits.length > 0) await this.#store(edits);
      return result;
    });
  }

  /** Makes each call of a function a `change`. */
  transaction<Args extends unknown[], T>(work: (...args: Args) => T): (...args: Args) => Promise<T> {
    return (...args) => this.change(() => work(...args));
  }

  /**
   * For what must work while the store fails, such as a login: it takes effect now, and is stored as soon as possible.
   * @param isLazy it is only stored together with another change
   */
  changeNow(work: () => void, { isLazy = false } = {}): void {
    for (const edit of this.#stage(work).edits) {
      edit.apply();
      this.#unsaved.set(keyOf(edit), edit);
    }
    if (isLazy) return;
    this.#isDue = true;
    void this.maintain();
  }

  /** The only object of a collection, such as a key. It is created if there is none, even while the store fails. */
  ensure<T>(collection: Collection<T>, create: () => T): T {
    const [known] = collection.all();
    if (known !== undefined) return known;
    const created = create();
    this.changeNow(() => collection.put(created));
    return created;
  }

  /**
   * Takes over a JSON file of format 1, if there is one. Its objects are stored together with a record of the import, so
   * that it never happens twice. Then the file is deleted, because its secrets would outlive their objects. So are the
   * copies `NAME.imported` that earlier releases kept.
   * @param take puts the content into collections
   */
  importFile<T>(
    name: string,
    schema: z.ZodType<T>,
    take: (content: T) => void,
    options?: { isAllOrNothing: boolean },
  ): void {
    const file = path.join(this.#folder, name);
    if (this.#rows === null) return;
    if (this.#imported.get(name) === undefined) {
      const content = readJsonFile(file, schema, options);
      if (content === null) return;
      this.changeNow(() => {
        take(content);
        this.#imported.put(name);
      });
    }
    for (const found of globSync([name, `${name}.imported`, `${name}.imported-*`], { cwd: this.#folder }))
      this.#formerFiles.add(path.join(this.#folder, found));
  }

  /** Stores what is due. @throws with code `unavailable` */
  flush(): Promise<void> {
    return this.#inTurn(() => this.#store([]));
  }

  /** The same, but a failure is only reported. Call it regularly. */
  maintain(): Promise<void> {
    return this.flush().catch(() => undefined);
  }

  /** A kind that is over its limit already can still shrink. */
  #checkSize(edits: readonly ObjectEdit[]): void {
    const sizeOf = (rows: readonly (ObjectEdit | undefined)[]): number =>
      rows.reduce((sum, row) => sum + Buffer.byteLength(row?.value ?? ''), 0);
    for (const [kind, own] of Map.groupBy(edits, (edit) => edit.kind)) {
      const growth = sizeOf(own) - sizeOf(own.map((edit) => this.#rows?.get(keyOf(edit))));
      if (
        growth > 0 &&
        growth + sizeOf(this.stored().filter((row) => row.kind === kind)) > MAX_KIND_MIB * 2 ** 20
      )
        throw refusal(
          'too-large',
          `all objects of the kind "${kind}" may take ${MAX_KIND_MIB} MiB together; delete some first`,
        );
    }
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #stage<T>(work: () => T): { result: T; edits: StagedEdit[] } {
    const outer = this.#staged;
    const edits: StagedEdit[] = (this.#staged = []);
    try {
      return { result: work(), edits };
    } finally {
      this.#staged = outer;
    }
  }

  async #store(edits: readonly StagedEdit[]): Promise<void> {
    const wasDue = this.#isDue;
    const earlier = wasDue || edits.length > 0 ? [...this.#unsaved.values()] : [];
    const files = [...this.#formerFiles];
    this.#isDue = false;
    try {
      await this.#commit([...earlier, ...edits]);
    } catch (cause) {
      this.#isDue ||= wasDue;
      if ((wasDue || edits.length > 0) && !isPostgresFailure(cause))
        writeFailed(path.join(this.#folder, OBJECTS_FILE), cause, FAILURE_MS);
      throw refusal('unavailable', machineFault(cause) ?? `this can’t be stored: ${messageOf(cause)}`);
    }
    for (const edit of [...earlier, ...edits]) {
      const { kind, id, value } = edit;
      if (value === null) this.#rows?.delete(keyOf(edit));
      else this.#rows?.set(keyOf(edit), { kind, id, value });
    }
    for (const edit of earlier)
      if (this.#unsaved.get(keyOf(edit)) === edit) this.#unsaved.delete(keyOf(edit));
    for (const edit of edits) {
      edit.apply();
      this.#unsaved.delete(keyOf(edit)); // a use during the commit must not bring back what was revoked
    }
    for (const file of files) this.#retire(file);
  }

  #retire(file: string): void {
    this.#formerFiles.delete(file);
    try {
      rmSync(file);
      console.log(`quorate: ${file} was deleted, because ${OBJECTS_FILE} has replaced it`);
    } catch (cause) {
      console.warn(
        `quorate: ${file} is no longer used, and may contain secrets, but can’t be deleted: ${messageOf(cause)}`,
      );
    }
  }
}

/**
 * Opens the objects of a data folder, whatever the state of its disk.
 * @param claim is called before each write, and throws if the folder must not be written
 */
export const openObjects = async (folder: string, claim?: () => void): Promise<Objects> => {
  const store = new SqliteObjects(folder);
  const rows = await store.load().catch((cause: unknown) => {
    reportDamage(
      path.join(folder, OBJECTS_FILE),
      `It can’t be read (${messageOf(cause)}), so Quorate runs without it until the next start.`,
    );
    return null;
  });
  return new Objects(folder, rows, async (edits) => {
    claim?.();
    await store.commit(edits);
  });
};
