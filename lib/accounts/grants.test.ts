import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Objects } from '#lib/storage/objects.ts';

import { openAccounts } from './accounts.ts';

/** Accounts whose tokens have only the name of their maker, as those of earlier releases do. */
const start = async () => {
  let now = 0;
  const given = { name: 'ops', hash: '', scope: 'administer', cluster: null, editorOf: [] } as const;
  const settings = { isRequired: true, isAnonymousReader: false, tokens: [given] };
  const accounts = openAccounts(
    new Objects('/nowhere', [], async () => undefined),
    () => (now += 1),
    () => settings,
  );
  const person = (subject: string, name = subject) =>
    accounts.users.external({
      name,
      identity: { issuer: 'https://id.example', subject },
      role: 'administrator',
      editorOf: [],
      isRoleGiven: true,
      isNameKnown: true,
    });
  const secrets = new Map<string, string>();
  const make = async (name: string, createdBy: string) => {
    const made = { name, createdBy, scope: 'administer', cluster: null, expiresAt: null } as const;
    const { token, secret } = await accounts.tokens.create(made);
    secrets.set(name, secret);
    return token;
  };
  const working = () =>
    [...secrets.keys()].filter((name) =>
      accounts.authenticate({ session: null, authorization: `Bearer ${secrets.get(name)}` }),
    );
  return { ...accounts, boss: await person('boss'), person, make, working };
};

test('an older token ends with the account of that name, also after a rename or through another token', async () => {
  const { users, tokens, boss, person, make, working } = await start();
  const [ada, ben] = [await person('ada'), await person('ben')];
  const parent = await make('ci', 'ada');
  await make('made by ci', 'ci');
  await make('of ben', 'ben');
  await make('of boss', 'boss');
  await tokens.takeOver(parent.id, { createdBy: 'boss', owner: boss.id });
  await person('ben', 'benjamin');
  await users.remove(ada.id);
  await users.remove(ben.id);
  assert.deepEqual(working(), ['of boss']);
});

test('older tokens whose maker is gone keep working, and are listed for review', async () => {
  const { users, grants, person, make, working } = await start();
  await make('left', 'ada');
  await make('made by that', 'left');
  await make('of the file', 'ops');
  await users.create('ben', 'viewer');
  await make('above the role', 'ben');
  const namesake = await person('ada');
  await users.remove(namesake.id);
  assert.equal(working().length, 4);
  assert.deepEqual(
    grants.toReview().map(({ name }) => name),
    ['left', 'made by that', 'above the role'],
  );
});
