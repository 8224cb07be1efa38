import { LimitError } from '../sim/limits/limits.ts';
import { execute, TemplateError } from '../template/exec.ts';
import { FunctionError } from '../template/function-error.ts';
import { func, FUNCTIONS, text, type Func } from '../template/functions.ts';
import { parseTemplate, TemplateSyntaxError } from '../template/parse.ts';
import { describeTypes } from '../template/types.ts';
import { typed } from '../template/value.ts';
import { goQuote } from '../formats/go-quote.ts';
import type { ContainerSpec, Mount, Task } from './objects.ts';

/**
 * Thrown when a Go template in a container spec, secret or config can't be expanded. An example of such a template is
 * `--hostname '{{.Node.Hostname}}'`.
 *
 * Source: swarmkit template/*.go.
 */
export class PlaceholderError extends Error {
	override name = 'PlaceholderError';
}

export function hasPlaceholders(spec: object): boolean {
	return JSON.stringify(spec).includes('{{');
}

/** The node attributes that are available to templates. */
export interface PlaceholderNode {
	hostname: string;
	platform: { architecture: string; os: string };
}

const SERVICE = 'struct { ID string; Name string; Labels map[string]string }';
const NODE = 'struct { ID string; Hostname string; Platform template.Platform }';
const TASK = 'struct { ID string; Name string; Slot string }';
const TYPES = describeTypes(`
template.Context
	Service ${SERVICE}
	Node ${NODE}
	Task ${TASK}
template.PayloadContext
	+ template.Context
template.Platform
	Architecture string
	OS string
${SERVICE}
	ID string
	Name string
	Labels map[string]string
${NODE}
	ID string
	Hostname string
	Platform template.Platform
${TASK}
	ID string
	Name string
	Slot string
`);

/** SwarmKit's `join` template function. Unlike the Docker CLI's version, it takes the separator first. */
const join = func('...string', (...parts) => {
	const [separator, ...rest] = parts.map(({ v }) => String(v));
	if (separator === undefined) throw new FunctionError('runtime error: slice bounds out of range [1:0]');
	return text(rest.join(separator));
});
const CONTAINER_FUNCTIONS: ReadonlyMap<string, Func> = new Map([...FUNCTIONS, ['join', join]]);

type Context = Record<'Service' | 'Node' | 'Task', Record<string, unknown>>;

function contextOf(task: Task, node: PlaceholderNode): Context {
	const nodeId = task.nodeId ?? '';
	const slot = task.slot > 0 ? String(task.slot) : nodeId;
	const { name, labels } = task.serviceAnnotations;
	const ownName = task.annotations?.name ?? '';
	return {
		Service: { ID: task.serviceId ?? '', Name: name, Labels: labels ?? {} },
		Node: {
			ID: nodeId,
			Hostname: node.hostname,
			Platform: { Architecture: node.platform.architecture, OS: node.platform.os }
		},
		Task: { ID: task.id, Name: ownName === '' ? `${name}.${slot}.${task.id}` : ownName, Slot: slot }
	};
}

function expandTemplate(
	source: string,
	context: Context,
	functions = CONTAINER_FUNCTIONS,
	type = '*template.Context'
): string {
	if (!source.includes('{{')) return source;
	const name = 'expansion';
	try {
		const templates = parseTemplate(source, name, (known) => functions.has(known));
		const execution = { source, name, templates, functions, types: TYPES, missingKeyFails: true };
		return execute(execution, typed(type, context));
	} catch (error) {
		if (error instanceof TemplateSyntaxError || error instanceof TemplateError || error instanceof LimitError) {
			throw new PlaceholderError(error.message);
		}
		throw error;
	}
}

function withErrorPrefix<T>(what: string, expand: () => T): T {
	try {
		return expand();
	} catch (error) {
		throw error instanceof PlaceholderError ? new PlaceholderError(`${what}: ${error.message}`) : error;
	}
}

/**
 * Expands the templates in a container spec's environment, mounts and hostname, in that order.
 * @throws PlaceholderError
 */
export function expandContainerSpec(spec: ContainerSpec, task: Task, node: PlaceholderNode): ContainerSpec {
	const context = contextOf(task, node);
	const { env, mounts, hostname } = spec;
	return {
		...spec,
		...(env && {
			env: withErrorPrefix('expanding env failed', () => env.map((pair) => expandVariable(pair, context)))
		}),
		...(mounts && {
			mounts: withErrorPrefix('expanding mounts failed', () => mounts.map((mount) => expandMount(mount, context)))
		}),
		...(hostname !== undefined && {
			hostname: withErrorPrefix('expanding hostname failed', () => expandTemplate(hostname, context))
		})
	};
}

function expandVariable(pair: string, context: Context): string {
	const equals = pair.indexOf('=');
	if (equals < 0) return pair;
	const value = withErrorPrefix(`expanding env ${goQuote(pair)}`, () =>
		expandTemplate(pair.slice(equals + 1), context)
	);
	return pair.slice(0, equals + 1) + value;
}

function expandMount(mount: Mount, context: Context): Mount {
	const { source = '', target, options } = mount;
	const volume = options?.['VolumeOptions'] as VolumeOptions | undefined;
	return {
		...mount,
		...(mount.source !== undefined && {
			source: withErrorPrefix(`expanding mount source ${goQuote(source)}`, () => expandTemplate(source, context))
		}),
		target: withErrorPrefix(`expanding mount target ${goQuote(target)}`, () => expandTemplate(target, context)),
		...(volume && { options: { ...options, VolumeOptions: expandVolume(volume, context) } })
	};
}

interface VolumeOptions {
	Labels?: Record<string, string> | null;
	DriverConfig?: { Options?: Record<string, string> | null } | null;
}

function expandVolume(volume: VolumeOptions, context: Context): VolumeOptions {
	const { Labels: labels, DriverConfig: driver } = volume;
	const options = driver?.Options;
	return {
		...volume,
		...(labels && { Labels: withErrorPrefix('expanding volume labels', () => expandMap(labels, context)) }),
		...(options && {
			DriverConfig: {
				...driver,
				Options: withErrorPrefix('expanding volume driver config', () => expandMap(options, context))
			}
		})
	};
}

function expandMap(map: Record<string, string>, context: Context): Record<string, string> {
	return Object.fromEntries(
		Object.entries(map).map(([key, value]) => [
			key,
			withErrorPrefix(`expanding map entry ${goQuote(key)}=""`, () => expandTemplate(value, context))
		])
	);
}

const EXAMPLE_NODE: PlaceholderNode = {
	hostname: 'nodeHostname',
	platform: { architecture: 'architecture', os: 'os' }
};

/**
 * Validates a container spec's templates by expanding them for a dummy task. The task has no service labels, so label
 * lookups only pass if they use `index`.
 * @throws PlaceholderError
 */
export function checkPlaceholders(container: ContainerSpec): void {
	const task = {
		id: '',
		slot: 1,
		nodeId: 'nodeid',
		serviceId: 'serviceid',
		annotations: { name: 'taskname' },
		serviceAnnotations: { name: 'servicename' }
	};
	expandContainerSpec(container, task as Task, EXAMPLE_NODE);
}

/** Gives secret and config templates access to the task's secrets, configs and environment variables. */
export interface Payloads {
	secret(target: string): string | undefined;
	config(target: string): string | undefined;
	env(name: string): string | undefined;
}

/**
 * Expands a secret or config that was created with `--template-driver golang`.
 * @throws PlaceholderError
 */
export function expandPayload(source: string, task: Task, payloads: Payloads): string {
	const file = (kind: 'secret' | 'config'): Func =>
		func('string', ({ v: target }) => {
			const content = payloads[kind](String(target));
			if (content === undefined) throw new FunctionError(`${kind} target ${String(target)} not found`);
			return text(content);
		});
	const functions = new Map([
		...CONTAINER_FUNCTIONS,
		['secret', file('secret')],
		['config', file('config')],
		['env', func('string', ({ v: name }) => text(payloads.env(String(name)) ?? ''))]
	]);
	// Docker doesn't pass the node description here, so templates only see the node's ID. Source: moby
	// executor/container/executor.go.
	const node = { hostname: '', platform: { architecture: '', os: '' } };
	return expandTemplate(source, contextOf(task, node), functions, '*template.PayloadContext');
}
