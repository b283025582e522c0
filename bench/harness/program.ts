import { spawn, spawnSync } from 'node:child_process';
import type { SpawnOptions } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { freePort } from './ports.ts';
import { eventually } from './wait.ts';

const KEPT_CHARACTERS = 4000;

/** Whether a program isn't on the `PATH`. */
export const isMissing = (program: string): boolean => spawnSync('which', [program]).status !== 0;

/** Why a test that needs these programs is skipped; false: it isn't. */
export const skipWithout = (...programs: string[]): string | false => {
  const missing = programs.filter(isMissing);
  return missing.length > 0 && `not installed: ${missing.join(', ')}`;
};

export interface Program {
  readonly pid: number;
  readonly ended: Promise<unknown>;
  signal(signal: NodeJS.Signals): void;
  /**
   * Waits until `check` holds, or a URL answers with success.
   * @throws Error with the program's last output if it ends first or takes too long, and is killed then
   */
  ready(check: string | (() => Promise<boolean> | boolean)): Promise<void>;
  /** Waits until it has exited. @param signal by default `SIGKILL` */
  stop(signal?: NodeJS.Signals): Promise<void>;
}

const running = new Set<Program>();
process.once('exit', () => running.forEach((program) => program.signal('SIGTERM')));

/** Starts a program that runs until `stop`, or until this process exits. */
export const startProgram = (
  [name = '', ...args]: readonly string[],
  options: SpawnOptions = {},
): Program => {
  const child = spawn(name, args, { stdio: ['ignore', 'pipe', 'pipe'], ...options });
  let output = '';
  const keep = (more: Buffer | Error): void =>
    void (output = `${output}${more.toString()}`.slice(-KEPT_CHARACTERS));
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', keep);
  child.on('error', keep);
  const ended = new Promise((resolve) => child.once('close', () => resolve(running.delete(program))));
  const program: Program = {
    pid: child.pid ?? 0,
    ended,
    signal: (signal) => void child.kill(signal),
    ready: async (check) => {
      const isReady = typeof check === 'string' ? async () => (await fetch(check)).ok : check;
      await eventually(name, () => !running.has(program) || isReady()).catch(() => program.stop());
      if (!running.has(program)) throw new Error(`${name} didn’t become ready:\n${output}`);
    },
    stop: async (signal = 'SIGKILL') => {
      child.kill(signal);
      await ended;
    },
  };
  running.add(program);
  return program;
};

/** Where a server runs: a loopback port, and a temporary folder that is its working directory. */
export interface Place {
  readonly port: number;
  readonly address: string;
  readonly url: string;
  readonly folder: string;
}

export interface Server extends Place {
  readonly pid: number;
  /** Stops it, and removes its folder. */
  readonly stop: () => Promise<void>;
}

/**
 * Starts an HTTP server in a place of its own, and waits until `readyPath` answers with success.
 * @param prepare writes its files, and returns its command
 */
export const startServer = async (
  readyPath: string,
  prepare: (place: Place) => readonly string[],
): Promise<Server> => {
  const port = await freePort();
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-server-'));
  const place = { port, folder, address: `127.0.0.1:${port}`, url: `http://127.0.0.1:${port}` };
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  try {
    const program = startProgram(prepare(place), { cwd: folder });
    await program.ready(`${place.url}${readyPath}`);
    return { ...place, pid: program.pid, stop: () => program.stop().then(remove) };
  } catch (cause) {
    remove();
    throw cause;
  }
};
