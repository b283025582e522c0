import assert from 'node:assert/strict';
import { test } from 'node:test';

import { nameFitter } from './name-fitter.ts';

test('names fit and stay different, however wide their characters are', () => {
  const names = [
    'prod-eu-rack-07-storage',
    'prod-eu-rack-08-storage',
    '华东一区生产机房甲机柜',
    '华东一区生产机房乙机柜',
  ];
  const shorten = nameFitter(names);
  for (let room = 9; room < 40; room += 1) {
    const fits = (text: string): boolean => Buffer.byteLength(text) <= room;
    const shown = names.map((name) => shorten(name, fits));
    assert.ok(shown.every(fits));
    assert.match(shown.join('|'), /7.*\|.*8.*\|.*甲.*\|.*乙/);
  }
});
