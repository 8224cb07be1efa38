import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { Store } from '../common/databases/store.ts';
import { canConnect } from '../catalog/dependencies.ts';
import { getopt } from '../../formats/getopt.ts';

const PORT = 5672;
const CONNECT_MS = 3_000;

interface User {
	password: string;
	tags: string[];
	/** The user's configure, write and read permission patterns, by virtual host. */
	permissions: Record<string, [string, string, string]>;
}

interface Broker {
	users: Record<string, User>;
	hosts: string[];
}

/** Exit codes from sysexits(3). */
const EX_USAGE = 64;
const EX_DATAERR = 65;
const EX_UNAVAILABLE = 69;
const EX_SOFTWARE = 70;

/** A command's output and exit code. */
interface Outcome {
	/** An introductory line such as 'Listing users ...', which -q suppresses. */
	intro?: string;
	lines?: readonly string[];
	error?: string;
	code?: number;
}

/**
 * Runs `rabbitmqctl` or `rabbitmq-diagnostics`. Supports health checks, users and virtual hosts, but not queues. The
 * output was checked against RabbitMQ 4.2 (test/support/data/databases).
 */
export function* runControl(sys: ContainerSys): Process<number> {
	const options = getopt(sys.argv.slice(1), {
		short: 'qn:p:t:sl',
		long: { quiet: 'q', node: 'n', vhost: 'p', timeout: 't', silent: 'q', longnames: 'l' }
	});
	const [command = '', ...args] = options.operands;
	const node = options.value('n') ?? `rabbit@${sys.hostname}`;
	const isUp = yield* canConnect(sys, 'localhost', PORT, CONNECT_MS);
	const outcome = isUp ? run(command, args, options.value('p') ?? '/', node, sys) : nodeDown(command, node);
	return yield* printOutcome(sys, outcome, options.has('q'));
}

function* printOutcome(
	{ stdout, stderr }: ContainerSys,
	{ intro, lines = [], error, code = 0 }: Outcome,
	isQuiet: boolean
): Process<number> {
	const text = [...(intro === undefined || isQuiet ? [] : [intro]), ...lines];
	if (text.length > 0) yield* stdout.write(`${text.join('\n')}\n`);
	if (error !== undefined) yield* stderr.write(`${error}\n`);
	return code;
}

const pingIntro = (node: string): string =>
	`Will ping ${node}. This only checks if the OS process is running and registered with epmd. Timeout: 60000 ms.`;

function nodeDown(command: string, node: string): Outcome {
	return {
		...(command === 'ping' ? { intro: pingIntro(node) } : {}),
		error: `Error:\nFailed to connect and authenticate to ${node} in 60000 ms`,
		code: EX_UNAVAILABLE
	};
}

function run(command: string, args: readonly string[], host: string, node: string, sys: ContainerSys): Outcome {
	const [name = '', value = ''] = args;
	switch (command) {
		case 'ping':
			return { intro: pingIntro(node), lines: ['Ping succeeded'] };
		case 'check_running':
			return {
				intro: `Checking if RabbitMQ is running on node ${node} ...`,
				lines: [`RabbitMQ on node ${node} is fully booted and running`]
			};
		case 'check_local_alarms':
			return {
				intro: `Asking node ${node} to report any local resource alarms ...`,
				lines: [`Node ${node} reported no local alarms`]
			};
		case 'check_port_connectivity':
			return {
				intro: `Testing TCP connections to all active listeners on node ${node} ...`,
				lines: [`Successfully connected to all listeners on node ${node}`]
			};
		case 'await_startup':
			return {};
		case 'list_queues':
			return { intro: `Timeout: 60.0 seconds ...\nListing queues for vhost ${host} ...` };
		default:
	}
	const store = new Store<Broker>(sys.machine.files, sys.env.get('RABBITMQ_DATA_DIR') ?? '/var/lib/rabbitmq');
	const broker = store.exists ? store.read() : initialBroker(sys);
	const outcome = runAdminCommand(command, name, value, args, host, broker);
	if (!outcome) {
		return /^[a-z]+(_[a-z]+)*$/.test(command) && COMMANDS.test(command)
			? { error: `swarmlab does not simulate ${command}`, code: 1 }
			: { error: `\nCommand '${command}' not found. `, code: EX_USAGE };
	}
	store.write(broker);
	return outcome;
}

/** Matches real command names by their first word, to distinguish unsimulated commands from typos. */
const COMMANDS =
	/^(activate|add|authenticate|await|cancel|change|check|clear|close|cluster|command|consume|deactivate|decode|decommission|decrypt|delete|disable|discover|enable|encode|encrypt|environment|erlang|eval|exec|export|force|forget|has|hash|help|import|is|join|list|log|maybe|memory|metadata|node|observer|os|purge|reconcile|remote|remove|rename|report|reset|restart|resolve|resume|rotate|runtime|schema|server|set|shutdown|start|status|stop|suspend|sync|tls|trace|update|version|wait)(_|$)/;

/** Returns the broker's initial state, based on the RABBITMQ_DEFAULT_* environment variables. */
function initialBroker(sys: ContainerSys): Broker {
	const user = sys.env.get('RABBITMQ_DEFAULT_USER') || 'guest';
	const host = sys.env.get('RABBITMQ_DEFAULT_VHOST') || '/';
	const password = sys.env.get('RABBITMQ_DEFAULT_PASS') || 'guest';
	return {
		users: { [user]: { password, tags: ['administrator'], permissions: { [host]: ['.*', '.*', '.*'] } } },
		hosts: [host]
	};
}

/** Runs a command that manages users or virtual hosts. Returns undefined for any other command. */
function runAdminCommand(
	command: string,
	name: string,
	value: string,
	args: readonly string[],
	host: string,
	{ users, hosts }: Broker
): Outcome | undefined {
	const user = Object.hasOwn(users, name) ? users[name] : undefined;
	const missing = (intro: string): Outcome => ({
		intro,
		error: `Error:\nUser "${name}" does not exist`,
		code: EX_SOFTWARE
	});
	switch (command) {
		case 'list_users':
			return {
				intro: 'Listing users ...',
				lines: [
					'user\ttags',
					...Object.keys(users)
						.sort()
						.map((each) => `${each}\t[${users[each]!.tags.join(', ')}]`)
				]
			};
		case 'add_user': {
			const intro = `Adding user "${name}" ...`;
			if (user) return { intro, error: `Error:\nUser "${name}" already exists`, code: EX_SOFTWARE };
			users[name] = { password: value, tags: [], permissions: {} };
			const hint =
				"Done. Don't forget to grant the user permissions to some virtual hosts! See 'rabbitmqctl help set_permissions' to learn more.";
			return { intro: `${intro}\n${hint}` };
		}
		case 'delete_user':
			delete users[name];
			return { intro: `Deleting user "${name}" ...` };
		case 'change_password': {
			const intro = `Changing password for user "${name}" ...`;
			if (!user) return missing(intro);
			user.password = value;
			return { intro };
		}
		case 'authenticate_user': {
			const intro = `Authenticating user "${name}" ...`;
			if (user?.password === value) return { intro, lines: ['Success'] };
			return {
				intro,
				error: `Error:\nError: failed to authenticate user "${name}"\nuser '${name}' - invalid credentials`,
				code: EX_DATAERR
			};
		}
		case 'set_user_tags': {
			const tags = args.slice(1);
			const intro = `Setting tags for user "${name}" to [${tags.join(', ')}] ...`;
			if (!user) return missing(intro);
			user.tags = tags;
			return { intro };
		}
		case 'set_permissions': {
			const intro = `Setting permissions for user "${name}" in vhost "${host}" ...`;
			if (!user) return missing(intro);
			user.permissions[host] = [value, args[2] ?? '', args[3] ?? ''];
			return { intro };
		}
		case 'list_permissions': {
			const rows = Object.keys(users)
				.sort()
				.flatMap((each) => {
					const rights = users[each]!.permissions[host];
					return rights ? [[each, ...rights].join('\t')] : [];
				});
			return { intro: `Listing permissions for vhost "${host}" ...`, lines: ['user\tconfigure\twrite\tread', ...rows] };
		}
		case 'list_vhosts':
			return {
				intro: 'Listing vhosts ...',
				lines: ['name', ...[...hosts].sort((a, b) => (a === '/' ? 1 : b === '/' ? -1 : a < b ? -1 : 1))]
			};
		case 'add_vhost':
			if (!hosts.includes(name)) hosts.push(name);
			return { intro: `Adding vhost "${name}" ...` };
		case 'delete_vhost':
			hosts.splice(0, hosts.length, ...hosts.filter((each) => each !== name));
			return { intro: `Deleting vhost "${name}" ...` };
		default:
			return undefined;
	}
}
