import { changesNothing, programsIn } from '../script/command-effects.ts';
import { onlyReads } from '../script/reading-programs.ts';

/** Programs that change something, but don't delete, overwrite or restore files or a swarm's state. */
const ROUTINE = [
	/^docker (?:login|pull|push|swarm (?:join|unlock)|(?:network|secret|service) create|service update)(?: |$)/,
	/^docker (?:swarm init(?!.*--force)|stack deploy(?!.*--prune)|node update(?!.*(?:drain|--role)))/,
	/^systemctl (?:start|enable|reload|restart|reload-or-restart) /,
	/^(?:mkdir|export|set|exportfs -a|ufw allow|iptables -I|timedatectl set-ntp true|openssl rand -hex \d+$|\. \.\/\.env$)/
];

/**
 * Returns true if errors.html may show a line as the repair of an example. Whatever isn't known to be routine is only
 * shown in the simulation.
 */
export function isRoutine(line: string): boolean {
	if (changesNothing(line)) return true;
	// A line that isn't harmless may write to a file, which its programs don't show.
	if (/>(?!&)/.test(line)) return false;
	return programsIn(line).every(({ name, args }) => {
		const text = [name, ...args].join(' ');
		return name === '' || onlyReads([...name.split(' '), ...args]) || ROUTINE.some((pattern) => pattern.test(text));
	});
}
