import { callsFunction, readsField, type Reader } from '../../core/lesson/expressions/reads.ts';

/** Data that lesson goals can read, but Docker's API doesn't expose. The first matching row wins. */
const BEYOND: readonly { fact: string; fields: string[]; calls?: string[] }[] = [
	{ fact: "the managers' term", fields: ['swarm.term'] },
	{ fact: 'which task has answered a request', fields: ['requests.*.node', 'requests.*.task', 'requests.*.text'] },
	{ fact: 'visitors', fields: ['visitors'], calls: ['servedFor'] },
	{ fact: "what's in a volume", fields: ['machines.*.volumes'] },
	{ fact: "a firewall's rules", fields: ['machines.*.firewall', 'machines.*.closed', 'machines.*.exposed'] },
	{ fact: 'requests to published ports', fields: ['requests'] },
	{ fact: 'programs and their exit codes', fields: ['programs', 'commands'], calls: ['ran', 'lastFailed'] },
	{
		fact: 'whether a program listens on its port',
		fields: ['machines.*.ports', 'machines.*.hostPorts'],
		calls: ['answers']
	}
];

/** If a goal needs data that Docker's API doesn't expose, returns a description of it. */
export const beyondApi = (goal: Reader): string | undefined =>
	BEYOND.find(({ fields, calls = [] }) => readsField(goal, ...fields) || callsFunction(goal, ...calls))?.fact;
