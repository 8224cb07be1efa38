import type { SandboxTexts } from '../../../languages/en/sandbox.ts';
import { byLanguage, folderOf } from '../../../core/locale/languages.ts';

// The sandbox's texts are bundled for all languages, because at about 1 kB each they aren't worth a separate request.
const FILES = import.meta.glob<SandboxTexts>('../../../languages/*/sandbox.ts', { eager: true, import: 'sandbox' });

export const SANDBOX_TEXTS = byLanguage(
	(language) => FILES[`../../../languages/${folderOf(language, 'sandbox.ts')}/sandbox.ts`]!
);
