import type { SandboxWords } from '../../../languages/en/sandbox.ts';
import { byLanguage } from '../../../core/locale/languages.ts';

// All languages come with the sandbox's code: each has about 1 kB, which isn't worth a request of its own.
const FILES = import.meta.glob<SandboxWords>('../../../languages/*/sandbox.ts', { eager: true, import: 'sandbox' });

export const SANDBOX_WORDS = byLanguage((language) => FILES[`../../../languages/${language}/sandbox.ts`]!);
