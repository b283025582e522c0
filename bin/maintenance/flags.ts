import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { Ms } from '#lib/model/time.ts';
import { parseSpan } from '#lib/model/units/parse-quantity.ts';

import type { Options } from '../options.ts';

import type { Draft } from './api.ts';

export const durationOf = (options: Options, name: 'wait' | 'for' | 'grace'): Ms | undefined => {
  const text = options[name];
  const ms = text === undefined ? undefined : parseSpan(text);
  if (ms === null) throw new Error(`--${name}: "${text}" isn’t a duration. Examples: 30s, 10m, 1h30m`);
  return ms;
};

export const selectionOf = ({ node = [], host = [], rack = [], zone = [] }: Options) => {
  if ([node, host, rack, zone].flat().length === 0)
    throw new Error('name what stops, with --node, --host, --rack or --zone');
  return { node, host, rack, zone } satisfies NodeSelection;
};

export const draftOf = (options: Options): Draft => {
  const { title, comment, force } = options;
  const forMs = durationOf(options, 'for');
  if (forMs === 0) throw new Error('--for must be longer than 0s');
  return { ...selectionOf(options), forMs, title, comment, force };
};
