import type { JourneyReport } from '../../trace-events.ts';
import type { CommandView, SeenEvent } from '../cluster.ts';

/** What the trace reported while a command was running, however the command was spelled. */
export interface CommandEffects {
	/** True if a Docker engine was asked for more than information. */
	hasWritten?: true;
	/** True if a container or a program in a container was started or attached to. */
	hasEntered?: true;
	/** True if a request was sent, or something was changed without Docker's API. */
	hasActed?: true;
}

const ENTERING_PATH = /\/(exec|containers)\/[^/]+\/(start|attach)\b/;

/** Returns true if a command runs a program in a container, and names the host that a container has connected to. */
export const runsClientFor = ({ hasEntered, line }: CommandView, { from, host }: JourneyReport): boolean =>
	hasEntered === true &&
	from.kind === 'container' &&
	!/^(localhost|127\.)/.test(host) &&
	line.split(/[^\w.-]+/).includes(host);

/** Records an event as an effect of the commands that are running. */
export function reduceEffects(commands: readonly CommandView[], event: SeenEvent): void {
	const mark = (effect: keyof CommandEffects, fits: (command: CommandView) => boolean = () => true): void => {
		for (const command of commands) if (command.code === undefined && fits(command)) command[effect] = true;
	};
	// An event with an older cause, such as the end of a reboot, only happened at the same time.
	const mayBeCause = ({ seq }: CommandView): boolean => event.cause >= seq;
	switch (event.type) {
		case 'api.request':
			if (event.method === 'GET' || event.method === 'HEAD') return;
			mark('hasWritten');
			if (ENTERING_PATH.test(event.path)) mark('hasEntered');
			return;
		case 'journey':
			if (event.by === 'command' && event.from.kind === 'machine') mark('hasActed', mayBeCause);
			return;
		case 'ingress.request':
			// Docker's own pulls from a registry in the swarm have other causes. A real swarm's events have none.
			mark('hasActed', ({ seq, machine }) => machine === event.client && (event.cause === seq || event.cause === 0));
			return;
		case 'fault':
		case 'machine':
		case 'machine.clock':
		case 'net.firewall':
		case 'image.login':
		case 'visitors':
			mark('hasActed', mayBeCause);
			return;
		default:
	}
}
