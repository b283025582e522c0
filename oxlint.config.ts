import { defineConfig } from 'oxlint';

import { layerOverrides } from './lint/layers.ts';

export default defineConfig({
  plugins: ['import', 'typescript', 'react', 'nextjs', 'jsx-a11y', 'unicorn', 'oxc'],
  categories: { correctness: 'error' },
  rules: {
    'import/no-cycle': 'error',
    'typescript/no-explicit-any': 'error',
    'typescript/ban-ts-comment': 'error',
    'no-unused-vars': 'error',
    // Charts are built from many elements, so they need a role and a label instead of an `<img>` tag.
    'jsx-a11y/prefer-tag-over-role': 'off',
    // Scrollable regions must be reachable by keyboard (WCAG 2.1.1), so scrollable groups and tab panels are
    // focusable.
    'jsx-a11y/no-noninteractive-tabindex': ['error', { roles: ['group', 'tabpanel'], tags: [] }],
    eqeqeq: ['error', 'always', { null: 'ignore' }],
  },
  ignorePatterns: ['.next/**', 'node_modules/**', '**/testdata/**', 'docs/**'],
  overrides: [
    ...layerOverrides(),
    // Test vectors keep all the digits of their source.
    { files: ['**/*.test.ts'], rules: { 'no-loss-of-precision': 'off', 'unicorn/no-useless-spread': 'off' } },
  ],
});
