// `swarmlab` with an ear at the API of its engines, for tests that run it in a process of its own. What it hears goes to
// the folder $API_ANSWERS.
import { main } from '../../src/cli/main.ts';
import { setResponseHook } from '../../src/core/api/response-hook.ts';
import { Listening } from './listening.ts';

const words = process.argv.slice(2);
const listening = new Listening();
setResponseHook(listening.listener);
// The command's chunks import this module, so it mustn't wait for them at its top level.
void main(words).then((code) => {
	process.exitCode = code;
	listening.save(process.env['API_ANSWERS']!, `swarmlab ${words[0]}`);
});
