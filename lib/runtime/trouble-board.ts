import { randomUUID } from 'node:crypto';
import path from 'node:path';

import { z } from 'zod';

import type { Clock, Ms } from '#lib/model/time.ts';
import { TROUBLE_KINDS } from '#lib/model/trouble.ts';
import type { Trouble, TroubleReport } from '#lib/model/trouble.ts';

import { readJsonFile, writeJsonFile } from './json-file.ts';

const FILE = 'damages.json';
/** More would tell nobody anything new. The output has them all. */
const MAX_OF_KIND = 50;
const MAX_REASON = 500;

const damagesFile = z.array(z.object({ subject: z.string(), reason: z.string(), since: z.number() }));

interface Entry {
  readonly trouble: Trouble;
  /** Monotonic. */
  readonly until: Ms;
}

/** What is wrong with Quorate itself now. Damage is remembered across restarts, until somebody dismisses it. */
export class TroubleBoard {
  readonly #file: string;
  readonly #clock: Clock;
  readonly #entries = new Map<string, Entry>();
  #isSaved: boolean;

  constructor(folder: string, clock: Clock) {
    this.#file = path.join(folder, FILE);
    this.#clock = clock;
    for (const { since, ...damage } of readJsonFile(this.#file, damagesFile) ?? [])
      this.add({ ...damage, kind: 'damage', lastsMs: null }, since);
    this.#isSaved = true;
  }

  /** A trouble that goes on keeps its first reason, which is a label of its alert. */
  add({ kind, subject, reason, lastsMs }: TroubleReport, since = this.#clock.wall()): void {
    const sameKind = this.list().filter((each) => each.kind === kind);
    const key = `${kind} ${subject}`;
    const known = this.#entries.get(key);
    if (known === undefined && sameKind.length >= MAX_OF_KIND) return;
    const fresh = {
      id: randomUUID().slice(0, 8),
      kind,
      subject,
      reason: reason.slice(0, MAX_REASON),
      since,
      isDismissed: false,
    };
    const isSame = known !== undefined && (kind !== 'damage' || known.trouble.reason === fresh.reason);
    const until = Math.max(known?.until ?? 0, this.#clock.mono() + (lastsMs ?? Number.POSITIVE_INFINITY));
    this.#entries.set(key, { trouble: isSame ? known.trouble : fresh, until });
    if (kind === 'damage' && !isSame) this.#isSaved = false;
  }

  /** The worst first. */
  list(): Trouble[] {
    for (const [key, { until }] of this.#entries) if (until < this.#clock.mono()) this.#entries.delete(key);
    return [...this.#entries.values()]
      .map(({ trouble }) => trouble)
      .toSorted((a, b) => TROUBLE_KINDS.indexOf(a.kind) - TROUBLE_KINDS.indexOf(b.kind));
  }

  /** Ends a damage. Other troubles only leave the pages: their alerts fire until they are over. */
  dismiss(id: string): void {
    const found = [...this.#entries].find(([, { trouble }]) => trouble.id === id);
    if (found === undefined) return;
    const [key, { trouble, until }] = found;
    if (trouble.kind === 'damage') {
      this.#entries.delete(key);
      this.#isSaved = false;
    } else this.#entries.set(key, { trouble: { ...trouble, isDismissed: true }, until });
  }

  /** Stores the damages if they have changed. @throws Error if the disk doesn't allow it */
  save(): void {
    if (this.#isSaved) return;
    writeJsonFile(this.#file, damagesFile.parse(this.list().filter(({ kind }) => kind === 'damage')));
    this.#isSaved = true;
  }
}
