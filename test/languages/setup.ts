import { loadLanguages } from '../../src/languages/all.ts';

await loadLanguages();
