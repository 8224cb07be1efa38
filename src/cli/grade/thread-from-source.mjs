// Starts thread.ts in a clone, where it has to be compiled first.
import { compile } from '../../clone/compile.mjs';

await import((await compile('src/cli/grade/thread.ts')).href);
