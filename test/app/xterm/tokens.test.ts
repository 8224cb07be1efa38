import { expect, it } from 'vitest';
import { findToken, isForOtherRole, textToInsert, tokenFor, type Tokens } from '../../../src/app/xterm/tokens.ts';

const TOKEN = 'SWMTKN-1-3pu6hszjas19xyp7ghgosyx9k8atbfcr8p2is99znpy26u2lkl-1awxwuwd3z9j1z3puu7rcgdbx';

it('finds the command that Docker 28 prints for other machines', () => {
	const lines = [
		'root@mgr1 $ docker swarm join-token worker',
		'To add a worker to this swarm, run the following command:',
		'',
		`    docker swarm join --token ${TOKEN} 192.168.65.2:2377`,
		'',
		'root@mgr1 $ '
	];
	expect(findToken(lines)).toEqual({
		token: TOKEN,
		text: `docker swarm join --token ${TOKEN} 192.168.65.2:2377`,
		isTyped: false
	});
});

it("distinguishes the manager's join command from the worker's", () => {
	const lines = (role: string) => [
		`To add a ${role} to this swarm, run the following command:`,
		'',
		`    docker swarm join --token ${TOKEN} 192.168.65.2:2377`,
		''
	];
	expect(findToken(lines('worker'))!.isForManagers).toBeUndefined();
	expect(findToken([...lines('worker'), ...lines('manager')])!.isForManagers).toBe(true);
});

it('joins the lines that Docker 1.12 prints', () => {
	const lines = ['    docker swarm join \\', `    --token ${TOKEN} \\`, '    192.168.178.24:2377', '', 'root@pi6 $ '];
	expect(findToken(lines)!.text).toBe(`docker swarm join --token ${TOKEN} 192.168.178.24:2377`);
});

it('finds tokens and keys that stand alone', () => {
	for (const token of [
		TOKEN,
		'SWMKEY-1-7c37Cc8654o6p38HnroywCi19pllOnGtbdZEgtKxZu8',
		'SWMKEY-1-4gvdVIq76M2j/PNGEFt+7pllOnGtbdZEgtKxZu8',
		'86222732d62b6868d441d430aee4f055'
	])
		expect(findToken(['$ -q', token])).toEqual({ token, text: token, isTyped: false });
	expect(findToken(['latest: digest: 86222732d62b6868d441d430aee4f055'])).toBeUndefined();
});

it('offers the last token to machines that haven’t had it', () => {
	const token = (text: string, at: number, isTyped = false) => ({ token: text, text, isTyped, at });
	const tokens: Tokens = {
		mgr1: token('new', 3),
		mgr2: token('old', 1),
		wrk1: token('new', 4, true),
		wrk2: token('old', 2, true)
	};
	expect(tokenFor('mgr1', tokens, false)).toBeUndefined();
	expect(tokenFor('wrk1', tokens, false)).toBeUndefined();
	expect(tokenFor('wrk2', tokens, false)).toMatchObject({ token: 'new', from: 'mgr1' });
	expect(tokenFor('wrk3', tokens, false)).toMatchObject({ token: 'new', from: 'mgr1' });
	expect(tokenFor('wrk3', {}, false)).toBeUndefined();
});

it('offers an unlock key only to a program that asks for it', () => {
	const tokens: Tokens = { mgr1: { token: 'SWMKEY-1-x', text: 'SWMKEY-1-x', isTyped: false, at: 1 } };
	expect(tokenFor('mgr2', tokens, false)).toBeUndefined();
	expect(tokenFor('mgr2', tokens, true)).toMatchObject({ from: 'mgr1' });
});

it('inserts the whole command at an empty prompt, and only the token into a partly typed line', () => {
	const found = { token: 'T', text: 'docker swarm join --token T mgr1:2377', isTyped: false };
	expect(textToInsert(found, 'root@wrk1 $ ')).toBe(found.text);
	expect(textToInsert(found, 'root@wrk1 $ docker swarm join --token ')).toBe('T');
});

it.each([
	['M', 'wrk3', true],
	['W', 'wrk3', false],
	['W', 'mgr2', true],
	['M', 'mgr2', false],
	['M', 'wrk1', false],
	['SWMKEY-1-x', 'mgr2', false]
])("token %s would give %s another role than the step's: %s", (token, machine, expected) => {
	const commands = [
		{ node: 'wrk3', text: 'docker swarm join --token {{worker-token}} mgr1' },
		{ node: 'mgr2', text: 'docker swarm join --token {{ manager-token }} mgr1' }
	];
	expect(isForOtherRole(token, machine, commands, { workerToken: 'W', managerToken: 'M' })).toBe(expected);
});
