import path from 'node:path';

import { anchorOf } from '#lib/view/manual.ts';

const FENCED = /^( *)```(\w*).*\n([\s\S]*?)^ *```$/gm;
/** The target of a link or image within the repository. */
const LINK = /\]\((?!\w+:)([^)\s]+)\)/g;

/** The YAML blocks of a page, without the indentation of a list around them. */
export const yamlBlocks = (page: string): { line: number; text: string }[] =>
  [...page.matchAll(FENCED)]
    .filter(([, , language]) => language === 'yaml' || language === 'yml')
    .map(({ index, 1: indent = '', 3: body = '' }) => ({
      line: page.slice(0, index).split('\n').length,
      text: body.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
    }));

/** The code within sentences and tables that begins like a setting: `a_key: value`, or the same in braces. */
export const inlineYaml = (page: string): string[] =>
  [...page.replaceAll(FENCED, '').matchAll(/`([^`]+)`/g)]
    .map(([, code = '']) => code.replaceAll(/\s+/g, ' '))
    .filter((code) => /^(?:\{ ?)?[a-z][a-z\d_.]*: \S/.test(code));

/** The anchors that GitHub gives to the headings. */
const anchorsOf = (page: string): string[] =>
  [...page.replaceAll(FENCED, '').matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => anchorOf(heading));

/**
 * Finds the links of a page to files or headings that don't exist.
 * @param read returns a file's text: empty for a folder, null if there is none
 */
export const brokenLinks = (file: string, read: (file: string) => string | null): string[] => {
  const prose = (read(file) ?? '').replaceAll(FENCED, '').replaceAll(/`[^`\n]*`/g, '');
  return [...prose.matchAll(LINK)]
    .map(([, link = '']) => link)
    .filter((link) => {
      const [name = '', anchor] = link.split('#');
      const target = read(name === '' ? file : path.join(path.dirname(file), name));
      return target === null || (anchor !== undefined && !anchorsOf(target).includes(anchor));
    });
};
