import { expect, it } from 'vitest';
import { editedIn } from '../../../src/app/xterm/edited-line.ts';

it.each([
	['an empty line', ['root@mgr1 $ '], ''],
	['the blank after a completed word', ['root@mgr1 $ docker service '], 'docker service '],
	['signs that prompts have, too', ['root@mgr1 $ echo $ a > b # c'], 'echo $ a > b # c'],
	['pasted lines', ['root@mgr1 $ docker run \\', '  nginx'], 'docker run \\\n  nginx'],
	[
		'lines that were pasted with prompts',
		['root@mgr1 $ root@mgr1 $ ls', 'root@mgr1 $ id'],
		'root@mgr1 $ ls\nroot@mgr1 $ id'
	],
	['the line below a list of completions', ['/ # ls /s', 'sbin/  srv/', '/ # ls /sb'], 'ls /sb']
])('reads %s', (_name, lines, text) => {
	expect(editedIn(lines)).toEqual({ text, isCommand: true });
});

it("doesn't mistake a here-document for a command, or a history search for an input line", () => {
	expect(editedIn(['> 你好，世界'])).toEqual({ text: '你好，世界', isCommand: false });
	expect(editedIn(["(reverse-i-search)`no': docker node ls"])).toBeUndefined();
});
