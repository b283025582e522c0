/** A command whose outputs differ. */
export interface Difference {
  readonly command: string;
  readonly ours: string;
  readonly theirs: string;
}

/** Why outputs may differ: for which command, and what each program must then print. */
const REASONS: readonly {
  readonly text: string;
  readonly cases: readonly (readonly [RegExp, RegExp, RegExp])[];
}[] = [
  {
    text: 'Quorate shows its routes with what they inherit and the names of its receivers, without other settings, and its own build.',
    cases: [
      [/^config show -o simple$/, /^route:\n {2}receiver: ops\n[^]*exit 0$/, /^global:[^]*exit 0$/],
      [
        /^config show -o json$/,
        /"original":"route:.*"revision":"quorate-.*\nexit 0$/,
        /"original":"global:.*\nexit 0$/,
      ],
    ],
  },
  {
    text: 'amtool 0.25 prints the addresses of its variables instead of their values.',
    cases: [
      [
        /^config show -o extended$/,
        /^(?:(?:\w+ )?0x\w+\n){7}uptime 0h\nexit 0$/,
        /^(?:(?:\w+ )?0x\w+\n){7}uptime 0h\nexit 0$/,
      ],
    ],
  },
  {
    text: 'Both refuse with status 400 for the same reason, in slightly different words.',
    cases: [
      [/^alert query -r \($/, /\[400\].*missing closing \): `\(`/, /\[400\].*missing closing \): `\^/],
      [
        /^silence add/,
        /\[400\] \w+ {2}at least one matcher must not/,
        /\[400\] \w+ {2}silence invalid: at least one matcher must not/,
      ],
      [
        /^silence add/,
        /\[400\] \w+ {2}end time can't/,
        /\[400\] \w+ {2}Failed to create silence: end time can't/,
      ],
    ],
  },
  {
    text: 'For a silence that doesn’t exist, Quorate answers 404. Alertmanager 0.25 answers 500 to its deletion, and 422 if the id is no UUID.',
    cases: [
      [/^silence expire/, /status 404/, /\[500\].*silence not found/],
      [/^silence update nonsense/, /\[404\]/, /status 422/],
    ],
  },
  {
    text: 'An alert with a start in the future fires at once in both. Quorate shows when that was, Alertmanager the posted time.',
    cases: [[/^alert query Planned$/, /Planned +0h +active/, /Planned +1h +active/]],
  },
  {
    text: 'A firing alert that is sent again with an earlier start keeps the start that Quorate has recorded. Alertmanager takes the earlier one.',
    cases: [[/^alert query job=nameless$/, /-5h +active/, /-6h +active/]],
  },
];

/** Null: the difference isn't known. */
export const reasonOf = ({ command, ours, theirs }: Difference): string | null =>
  REASONS.find(({ cases }) =>
    cases.some(([which, own, other]) => which.test(command) && own.test(ours) && other.test(theirs)),
  )?.text ?? null;
