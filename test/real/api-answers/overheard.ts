// Runs `swarmlab` and saves its engines' API responses to the folder $API_ANSWERS. Used by tests that need a subprocess.
import { main } from '../../../src/cli/main.ts';
import { setResponseHook } from '../../../src/core/api/response-hook.ts';
import { Listening } from './listening.ts';

const words = process.argv.slice(2);
const listening = new Listening();
setResponseHook(listening.listener);
// Use `then`: the CLI's bundled chunks import this module, so a top-level await would deadlock.
void main(words).then((code) => {
	process.exitCode = code;
	listening.save(process.env['API_ANSWERS']!, `swarmlab ${words[0]}`);
});
