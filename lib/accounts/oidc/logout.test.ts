import assert from 'node:assert/strict';
import { test } from 'node:test';

import { logoutParams } from './logout.ts';

const atCognito = (afterLogoutUrl: string | null) =>
  logoutParams(
    { clientId: 'q', endsSession: true, afterLogoutUrl },
    'https://cognito-idp.eu-west-2.amazonaws.com/eu-west-2_a',
    'token',
  );

test('a logout goes on at Cognito only with an address to return to', () => {
  assert.equal(atCognito(null), null);
  assert.deepEqual(atCognito('https://q.example/login'), {
    client_id: 'q',
    logout_uri: 'https://q.example/login',
  });
});
