import type { Sim } from '../../core/sim/sim.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import type { ShellProgram } from './shell.ts';

/** Options of curl and wget that have a value. */
const WITH_VALUE =
	/^(?:-[mHdXoAeuTbFDKOUtwPi]|--(?:max-time|header|data|request|output|user-agent|connect-timeout|timeout|tries))$/;
const HTTP_PORT = 80;
/** curl's exit codes for a port that's closed, and for no answer in time. */
const REFUSED = 7;

/**
 * Engines don't count the requests that services get. So these are the requests that somebody has sent from a machine with curl or
 * wget, as far as they went to a published port. Which task has answered isn't known.
 */
export class RequestTeller {
	private count = 0;

	constructor(
		private readonly sim: Sim,
		private readonly view: ClusterView
	) {}

	/** @param tell runs a function at the present moment */
	sent(client: string, { argv, ended }: ShellProgram, tell: (run: () => void) => void): void {
		const program = argv[0]?.replace(/.*\//, '') ?? '';
		if (program !== 'curl' && program !== 'wget') return;
		const asked = addressesIn(argv.slice(1)).flatMap(({ host, port }) => {
			const machine = this.machineAt(host, client);
			return machine === undefined ? [] : [this.ask(client, machine, host, port)];
		});
		void ended.then(({ code, statuses }) =>
			tell(() => {
				asked.forEach((request, i) => {
					const isLast = i === asked.length - 1;
					this.answer(request, program === 'curl' ? statuses[i] : code === 0 ? 200 : undefined, isLast ? code : 0);
				});
			})
		);
	}

	private ask(client: string, to: string, address: string, port: number): Asked {
		const n = ++this.count;
		const { trace, now } = this.sim;
		trace.emit({ type: 'ingress.request', n, client, to, address, port });
		const found = this.view.machines.get(to)?.ports.find((one) => one.port === port);
		if (found) trace.emit({ type: 'ingress.accept', n, where: to, port, service: found.service, rule: found.mode });
		return { n, to, port, at: now };
	}

	private answer({ n, to, port, at }: Asked, status: number | undefined, code: number): void {
		const { trace, now } = this.sim;
		if (status === undefined)
			trace.emit({ type: 'ingress.fail', n, where: to, port, why: code === REFUSED ? 'refused' : 'timeout' });
		else trace.emit({ type: 'ingress.reply', n, taskId: '', task: '', node: '', status, ms: now - at, text: '' });
	}

	private machineAt(host: string, client: string): string | undefined {
		if (host === 'localhost' || host.startsWith('127.')) return client;
		return [...this.view.machines.values()].find(({ name, address }) => name === host || address === host)?.name;
	}
}

interface Asked {
	n: number;
	to: string;
	port: number;
	at: number;
}

function addressesIn(args: readonly string[]): { host: string; port: number }[] {
	return args.flatMap((word, i) => {
		if (word.startsWith('-') || WITH_VALUE.test(args[i - 1] ?? '')) return [];
		const url = /^(?:http:\/\/)?([\w.-]+|\[[\da-f:]+\])(?::(\d+))?(?:[/?#]|$)/i.exec(word);
		return url ? [{ host: url[1]!, port: Number(url[2] ?? HTTP_PORT) }] : [];
	});
}
