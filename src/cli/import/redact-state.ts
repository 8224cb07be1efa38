import { isIP } from 'node:net';
import type { Config } from '../../core/api/wire/config.ts';
import type { Labels } from '../../core/api/wire/meta.ts';
import type { Node } from '../../core/api/wire/node.ts';
import type { ContainerSpec, HealthConfig, Mount, Service } from '../../core/api/wire/service.ts';
import { redactLine, redactArgv } from '../../core/redaction/commands.ts';
import { ACCOUNT, PATHS, PLACEHOLDER } from '../../core/redaction/harmless.ts';
import { Redactor, type KeepList } from '../../core/redaction/redactor.ts';
import { routesOf } from './proxy-routes.ts';
import type { SwarmState } from './read-swarm.ts';

export const HIDDEN = 'hidden';
const STACK = 'com.docker.stack.namespace';
const DNS_OPTION = /^(?:(?:ndots|timeout|attempts):\d{1,2}|rotate|edns0|use-vc|single-request(?:-reopen)?)$/;

export interface RedactedState {
	/**
	 * The redacted state. Only the fields that `rebuild` reads are redacted; others, such as volume options, may still
	 * contain secrets.
	 */
	state: SwarmState;
	/** One report line per object, listing the values that were fully or partly kept. */
	kept: string[];
	/** Names of the services whose command was changed by redaction. */
	changedCommands: ReadonlySet<string>;
}

export function redactState(state: SwarmState, keep: KeepList): RedactedState {
	const redactor = new Redactor({ mask: HIDDEN, keep, names: namesIn(state) });
	const objects: ObjectRedactor[] = [];
	const valuesOf = (what: string, own = redactor): ObjectRedactor =>
		objects[objects.push(new ObjectRedactor(what, own)) - 1]!;
	const placing = placementKeys(state.services);
	const sources: string[] = [];
	const hidden: SwarmState = {
		...state,
		nodes: state.nodes.map((node) =>
			redactNode(node, valuesOf(`node ${node.Description.Hostname ?? node.ID}`), placing)
		),
		services: state.services.map((service) => {
			const { Name } = service.Spec;
			return redactService(
				service,
				valuesOf(`service ${Name}`, redactor.within(Name, pathsOf(service, state))),
				sources
			);
		}),
		networks: state.networks.map((network) => ({
			...network,
			Labels: valuesOf(`network ${network.Name}`).pairs('label', network.Labels)
		})),
		secrets: state.secrets.map((secret) => ({
			...secret,
			Spec: { ...secret.Spec, Labels: valuesOf(`secret ${secret.Spec.Name}`).pairs('label', secret.Spec.Labels) }
		})),
		configs: state.configs.map((config) =>
			redactConfig(config, valuesOf(`config ${config.Spec.Name}`, redactor.within(config.Spec.Name)))
		)
	};
	const commandOf = ({ Spec }: Service): string => {
		const { Command = [], Args = [] } = Spec.TaskTemplate.ContainerSpec!;
		return JSON.stringify([...Command, ...Args]);
	};
	return {
		state: hidden,
		kept: objects.flatMap(({ what, kept }) => (kept.length === 0 ? [] : `${what}: ${kept.join(', ')}`)),
		changedCommands: new Set(
			state.services.filter((one, i) => commandOf(one) !== commandOf(hidden.services[i]!)).map(({ Spec }) => Spec.Name)
		)
	};
}

/** Redacts the values of one swarm object, and records which values were kept. */
class ObjectRedactor {
	readonly kept: string[] = [];

	constructor(
		readonly what: string,
		readonly redactor: Redactor
	) {}

	/**
	 * Adds a kept value to the report, and returns it. Values kept with --keep are listed by name only, because reports
	 * end up in logs.
	 * @param name the name of the variable, label or option, or '' if there is none
	 */
	note(kind: string, name: string, shown: string, isAsked = this.redactor.keeps(name)): string {
		const setting = `${kind} ${this.redactor.strict().name(name)}`.trimEnd();
		const text = /^[^\s,\p{Cc}]*$/u.test(shown) ? shown : JSON.stringify(shown);
		if (isAsked) this.kept.push(`${setting} (as you asked)`);
		else if (shown.replaceAll(HIDDEN, '').replace(/[/ ]/g, '') !== '' || shown === '/')
			this.kept.push(`${setting}${name === '' ? ' ' : '='}${text}`);
		return shown;
	}

	pair(kind: string, name: string, value: string): string {
		return this.note(kind, name, this.redactor.value(name, value));
	}

	/**
	 * Redacts a map of labels or options.
	 * @param needed returns true for names whose values must be kept
	 */
	pairs(kind: string, pairs: Labels | null | undefined, needed: (name: string) => boolean = () => false): Labels {
		return Object.fromEntries(
			Object.entries(pairs ?? {}).map(([name, value]) => [
				this.redactor.name(name),
				needed(name) ? this.note(kind, name, value) : this.pair(kind, name, value)
			])
		);
	}

	/** Redacts a single setting. `name` determines which values count as harmless. */
	single(kind: string, name: string, value: string): string {
		return this.note(kind, '', this.redactor.value(name, value), this.redactor.keeps(name));
	}

	/** Drops the values that aren't harmless. Used for settings where the mask wouldn't be a valid value. */
	only(kind: string, values: readonly string[], isHarmless: (value: string) => boolean): string[] {
		return values
			.filter((value) => this.redactor.keeps() || isHarmless(value))
			.map((value) => this.note(kind, '', value));
	}

	/** Redacts a command by calling `hide`. The report gets a stricter version that ignores --keep. */
	command<T extends string | string[]>(kind: string, hide: (redactor: Redactor) => T): T {
		const shown = hide(this.redactor);
		const [text, strict] = [shown, hide(this.redactor.strict())].map((one) => [one].flat().join(' '));
		if (text !== '') this.note(kind, '', strict!);
		if (text !== strict && !this.redactor.keeps()) this.kept.push(`options in its ${kind} (as you asked)`);
		return shown;
	}
}

function namesIn({ nodes, services, networks }: SwarmState): Set<string> {
	return new Set([
		...nodes.flatMap(({ Description, Status }) => [Description.Hostname ?? [], Status.Addr ?? []].flat()),
		...networks.map(({ Name }) => Name),
		...services.flatMap(({ Spec: { Name, Labels, TaskTemplate, Networks } }) => {
			const image = TaskTemplate.ContainerSpec?.Image ?? '';
			const stack = Labels?.[STACK];
			return [
				Name,
				image,
				image.replace(/@.*/, ''),
				image.replace(/:latest(?:@.*)?$/, ''),
				...(TaskTemplate.Networks ?? Networks ?? []).flatMap(({ Aliases = [] }) => Aliases),
				...(stack !== undefined && Name.startsWith(`${stack}_`) ? [stack] : [])
			];
		})
	]);
}

/** Returns the lowercased keys used in placement constraints and preferences, such as 'node.labels.zone'. */
function placementKeys(services: readonly Service[]): Set<string> {
	return new Set(
		services
			.flatMap(({ Spec }) => {
				const { Constraints = [], Preferences = [] } = Spec.TaskTemplate.Placement ?? {};
				return [...Constraints, ...Preferences.map(({ Spread }) => Spread?.SpreadDescriptor ?? '')];
			})
			.map((text) => text.split(/[=!]=/)[0]!.trim().toLowerCase())
	);
}

function pathsOf({ Spec }: Service, { secrets }: SwarmState): string[] {
	const { Mounts = [], Secrets = [], Configs = [] } = Spec.TaskTemplate.ContainerSpec!;
	const inside = (folder: string, name = ''): string => (name.startsWith('/') ? name : `${folder}/${name}`);
	return [
		...Mounts.map(({ Target = '' }) => Target.replace(/\/$/, '')),
		...[...Secrets.map(({ File }) => File?.Name), ...secrets.map((one) => one.Spec.Name)].map((name) =>
			inside('/run/secrets', name)
		),
		...Configs.map(({ File }) => inside('', File?.Name))
	];
}

function redactNode(node: Node, values: ObjectRedactor, placing: ReadonlySet<string>): Node {
	const { Spec, Description } = node;
	const { Engine } = Description;
	const places = (kind: string) => (name: string) => placing.has(`${kind}.labels.${name.toLowerCase()}`);
	return {
		...node,
		Spec: { ...Spec, Labels: values.pairs('label', Spec.Labels, places('node')) },
		Description: {
			...Description,
			Engine: { ...Engine, Labels: values.pairs('engine label', Engine.Labels, places('engine')) }
		}
	};
}

/**
 * Redacts a service.
 * @param sources the mount sources masked so far, so that services that share a source get the same placeholder
 */
function redactService(service: Service, values: ObjectRedactor, sources: string[]): Service {
	const { Labels, TaskTemplate: task } = service.Spec;
	const { ContainerSpec: container = {}, LogDriver: log } = task;
	return {
		...service,
		Spec: {
			...service.Spec,
			Labels: values.pairs('label', Labels),
			TaskTemplate: {
				...task,
				ContainerSpec: {
					...redactContainer(container, values),
					Mounts: (container.Mounts ?? []).map((mount) => redactMount(mount, values, sources))
				},
				...(log && { LogDriver: { ...log, Options: values.pairs('log option', log.Options) } })
			}
		}
	};
}

function redactContainer(spec: ContainerSpec, values: ObjectRedactor): ContainerSpec {
	const { Env = [], Command, Args = [], Hostname, Dir, User, Groups = [], Hosts = [], DNSConfig = {} } = spec;
	const isAccount = (text: string): boolean => text.split(':').every((part) => ACCOUNT.test(part));
	const variables = Env.flatMap((variable) => {
		const [name = '', ...value] = variable.split('=');
		// Drop oddly named variables without a value. They may be the lines of a private key that was pasted into an env
		// file.
		if (value.join('') === '' && !/^[A-Z][A-Z\d_]*$/.test(name) && !values.redactor.keeps(name)) return [];
		const shown = values.redactor.name(name);
		return value.length === 0 ? shown : `${shown}=${values.pair('variable', name, value.join('='))}`;
	});
	const words = values.command('command', (redactor) => redactArgv([...(Command ?? []), ...Args], redactor));
	return {
		...spec,
		Labels: values.pairs('container label', spec.Labels),
		Env: variables,
		...(Command && { Command: words.slice(0, Command.length) }),
		Args: words.slice(Command?.length ?? 0),
		...(spec.Healthcheck && { Healthcheck: redactHealthcheck(spec.Healthcheck, values) }),
		...(Hostname && { Hostname: redactHostname(Hostname, values) }),
		...(Dir && { Dir: values.single('working directory', 'workdir', Dir).replace(/^[^/].*/s, `/${HIDDEN}`) }),
		User: values.only('user', User ? [User] : [], isAccount)[0] ?? '',
		Groups: values.only('group', Groups, isAccount),
		// Each entry looks like '10.0.0.9 db db.local'.
		Hosts: Hosts.flatMap((line) => {
			const [address = '', ...hosts] = line.split(/\s+/);
			const named = hosts.map((host) => (values.redactor.keeps() || values.redactor.isName(host) ? host : HIDDEN));
			return values.only('host', [[address, ...new Set(named)].join(' ')], () => isIP(address) > 0);
		}),
		DNSConfig: {
			Nameservers: values.only('DNS server', DNSConfig.Nameservers ?? [], (address) => isIP(address) > 0),
			Search: values.only('DNS search domain', DNSConfig.Search ?? [], () => false),
			Options: values.only('DNS option', DNSConfig.Options ?? [], (option) => DNS_OPTION.test(option))
		},
		Sysctls: values.pairs('sysctl', spec.Sysctls)
	};
}

/**
 * Redacts a hostname. A value with a slash is masked entirely, because a partly masked path or URL isn't a valid
 * hostname.
 */
function redactHostname(hostname: string, values: ObjectRedactor): string {
	const isHostname = !hostname.includes('/') || values.redactor.keeps('hostname');
	return isHostname ? values.single('hostname', 'hostname', hostname) : HIDDEN;
}

function redactHealthcheck(health: HealthConfig, values: ObjectRedactor): HealthConfig {
	const [kind, ...words] = health.Test ?? [];
	if (kind === undefined || kind === 'NONE') return health;
	const test = values.command('health command', (redactor) =>
		kind === 'CMD' ? redactArgv(words, redactor) : [redactLine(words.join(' '), redactor)]
	);
	return { ...health, Test: [kind, ...test] };
}

/**
 * Masks a mount's source, unless it's a plain volume name or a standard path. Some volume drivers take a full address
 * as the source.
 */
function redactMount(mount: Mount, values: ObjectRedactor, sources: string[]): Mount {
	const { Type, Source = '' } = mount;
	if (Source === '' || (Type !== 'bind' && /^\w[\w.-]*$/.test(Source.replace(PLACEHOLDER, 'x')))) return mount;
	if (values.only('mount source', [Source], (path) => PATHS.has(path)).length > 0) return mount;
	const number = sources.indexOf(Source) + 1 || sources.push(Source);
	return { ...mount, Source: `${Type === 'bind' ? '/' : ''}${HIDDEN}-${number}` };
}

function redactConfig(config: Config, values: ObjectRedactor): Config {
	const { Labels, Data = '' } = config.Spec;
	const { redactor } = values;
	const text = Buffer.from(Data, 'base64').toString();
	const routes = redactor.keeps() ? undefined : routesOf(text, redactor);
	if (redactor.keeps() || routes) values.note('contents', '', routes ?? '');
	// Replace the contents with a `#` comment. Most formats ignore it, so the program falls back to its defaults.
	const shown = redactor.keeps() ? redactor.maskSwarmKeys(text) : (routes ?? `# ${HIDDEN}\n`);
	return {
		...config,
		Spec: { ...config.Spec, Labels: values.pairs('label', Labels), Data: Buffer.from(shown).toString('base64') }
	};
}
