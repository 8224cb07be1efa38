// Compiles and starts thread.ts when running from source.
import { compile } from '../../clone/compile.mjs';

await import((await compile('src/cli/grade/thread.ts')).href);
