import { limitMessage, LIMITS } from '../../../sim/limits/limits.ts';
import type { Process } from '../../../sim/process.ts';
import type { Rng } from '../../../sim/rng.ts';
import { commit } from '../../commit.ts';
import { newId } from '../../identity.ts';
import { NO_META, type FileReference, type PortConfig, type Service, type ServiceSpec } from '../../objects.ts';
import { StoreError, type MemoryStore, type ReadTx } from '../../store/store.ts';
import { SwarmError } from '../../swarm.ts';
import { needsIngress } from './references.ts';
import { serviceMode } from '../trace/summarise.ts';
import { invalid, required } from './validate-name.ts';
import { validateServiceSpec } from './validate-service.ts';

/** Source: swarmkit controlapi/service.go, CreateService. */
export function* createService(
	store: MemoryStore,
	rng: Rng,
	timestamp: () => string,
	spec: ServiceSpec
): Process<Service> {
	validateServiceSpec(spec);
	const id = newId(rng);
	const { name } = spec.annotations;
	return yield* commit(store, `new ${name}`, (tx) => {
		validateAgainstStore(tx, spec, '');
		checkIngress(tx, spec);
		const service: Service = { id, meta: NO_META, spec, specVersion: { index: 0 } };
		if (isJob(spec)) service.jobStatus = { jobIteration: { index: 0 }, lastExecution: timestamp() };
		try {
			tx.create('service', service);
		} catch (error) {
			if (!(error instanceof StoreError) || error.kind !== 'name conflict') throw error;
			throw new SwarmError('AlreadyExists', `${error.message}: service ${name} already exists`);
		}
		return tx.get('service', id)!;
	});
}

export interface ServiceUpdate {
	id: string;
	/** The version of the service that the client's update is based on. */
	version: number;
	spec: ServiceSpec;
	rollback: 'none' | 'previous';
}

/** Source: swarmkit controlapi/service.go, UpdateService. */
export function* updateService(store: MemoryStore, timestamp: () => string, update: ServiceUpdate): Process<Service> {
	const { id, version, spec, rollback } = update;
	for (const part of [id, version]) required(part);
	validateServiceSpec(spec);
	return yield* commit(store, updateLabel(store.get('service', id), update), (tx) => {
		const service = tx.get('service', id);
		if (!service) throw new SwarmError('NotFound', `service ${id} not found`);
		const old = service.spec;
		if (spec.annotations.name !== old.annotations.name) {
			throw new SwarmError('Unimplemented', 'renaming services is not supported');
		}
		if (
			JSON.stringify(spec.networks ?? []) !== JSON.stringify(old.networks ?? []) &&
			(spec.networks ?? []).length > 0
		) {
			throw new SwarmError('Unimplemented', 'networks must be migrated to TaskSpec before being changed');
		}
		if (serviceMode({ ...service, spec }) !== serviceMode(service)) {
			throw new SwarmError('Unimplemented', 'service mode change is not allowed');
		}
		const next: Service = { ...service, meta: { ...service.meta, version: { index: version } } };
		if (rollback === 'previous') {
			if (!service.previousSpec) {
				throw new SwarmError('FailedPrecondition', `service ${id} does not have a previous spec`);
			}
			checkTaskLimit(tx, service.previousSpec, id);
			next.spec = service.previousSpec;
			next.previousSpec = old;
			exchangeVersions(next, service);
			next.updateStatus = { state: 'ROLLBACK_STARTED', startedAt: timestamp(), message: 'manually requested rollback' };
		} else {
			validateAgainstStore(tx, spec, id);
			next.spec = spec;
			next.previousSpec = old;
			if (service.specVersion) next.previousSpecVersion = service.specVersion;
			// The spec version is the service's version before this update. Don't compare it with the object version.
			next.specVersion = { index: version };
			delete next.updateStatus;
		}
		checkIngress(tx, next.spec);
		if (isJob(next.spec)) {
			const iteration = (service.jobStatus?.jobIteration.index ?? 0) + 1;
			next.jobStatus = { jobIteration: { index: iteration }, lastExecution: timestamp() };
		}
		tx.update('service', next);
		return tx.get('service', id)!;
	});
}

function exchangeVersions(next: Service, service: Service): void {
	if (service.previousSpecVersion) next.specVersion = service.previousSpecVersion;
	else delete next.specVersion;
	if (service.specVersion) next.previousSpecVersion = service.specVersion;
	else delete next.previousSpecVersion;
}

/** Deletes the service object. The orchestrator then removes its tasks. */
export function* removeService(store: MemoryStore, id: string): Process<void> {
	required(id);
	const name = store.get('service', id)?.spec.annotations.name ?? '';
	yield* commit(store, `rm ${name}`, (tx) => {
		if (!tx.get('service', id)) throw new SwarmError('NotFound', `service ${id} not found`);
		tx.delete('service', id);
	});
}

function isJob(spec: ServiceSpec): boolean {
	return spec.replicatedJob !== undefined || spec.globalJob !== undefined;
}

/** Validates a service spec against the other objects in the store. */
function validateAgainstStore(tx: ReadTx, spec: ServiceSpec, ownId: string): void {
	checkTaskLimit(tx, spec, ownId);
	checkNetworks(tx, spec);
	checkPorts(tx, spec, ownId);
	checkFiles(tx, 'secret', spec.task.container?.secrets ?? []);
	checkFiles(tx, 'config', spec.task.container?.configs ?? []);
}

/** Enforces the simulator's limit on the total number of tasks. A real swarm has no such limit. */
function checkTaskLimit(tx: ReadTx, spec: ServiceSpec, ownId: string): void {
	const tasksOf = ({ replicated, replicatedJob }: ServiceSpec): number =>
		replicated?.replicas ?? replicatedJob?.totalCompletions ?? tx.all('node').length;
	const others = tx.all('service').filter(({ id }) => id !== ownId);
	const tasks = others.reduce((sum, service) => sum + tasksOf(service.spec), tasksOf(spec));
	if (tasks > LIMITS.tasks) throw new SwarmError('docker', limitMessage('tasks'), 400);
}

function checkIngress(tx: ReadTx, spec: ServiceSpec): void {
	if (needsIngress({ spec }) && !tx.all('network').some((network) => network.spec.ingress))
		throw new SwarmError('FailedPrecondition', 'service needs ingress network, but no ingress network is present');
}

function checkNetworks(tx: ReadTx, spec: ServiceSpec): void {
	for (const { target } of [...(spec.task.networks ?? []), ...(spec.networks ?? [])]) {
		const network = tx.get('network', target);
		if (!network?.spec.ingress) continue;
		const { name } = network.spec.annotations;
		throw invalid(`Service cannot be explicitly attached to the ingress network "${name}"`);
	}
}

/**
 * Rejects published ports that conflict with another service. Services may share a host-mode port, because the
 * scheduler places them on different nodes.
 */
function checkPorts(tx: ReadTx, spec: ServiceSpec, ownId: string): void {
	const wanted = (spec.endpoint?.ports ?? []).filter((port) => port.publishedPort);
	if (wanted.length === 0) return;
	for (const service of tx.all('service')) {
		if (service.id === ownId) continue;
		const taken = [...(service.spec.endpoint?.ports ?? []), ...(service.endpoint?.ports ?? [])];
		for (const port of wanted) {
			const other = taken.find((candidate) => isConflict(port, candidate));
			if (!other) continue;
			const how = other.publishMode === 'INGRESS' ? 'an ingress port' : 'a host-published port';
			const { name } = service.spec.annotations;
			throw invalid(`port '${port.publishedPort}' is already in use by service '${name}' (${service.id}) as ${how}`);
		}
	}
}

function isConflict(a: PortConfig, b: PortConfig): boolean {
	if (a.protocol !== b.protocol || a.publishedPort !== b.publishedPort) return false;
	return a.publishMode === 'INGRESS' || b.publishMode === 'INGRESS';
}

function checkFiles(tx: ReadTx, kind: 'secret' | 'config', references: readonly FileReference[]): void {
	const missing = references.filter(({ id, name }) => tx.get(kind, id)?.spec.annotations.name !== name);
	if (missing.length === 0) return;
	const names = missing.map(({ name }) => name).join(', ');
	throw invalid(`${kind}${missing.length === 1 ? '' : 's'} not found: ${names}`);
}

function updateLabel(service: Service | undefined, { spec, rollback }: ServiceUpdate): string {
	const { name } = spec.annotations;
	if (rollback === 'previous') return `back ${name}`;
	const before = service?.spec.replicated?.replicas;
	const after = spec.replicated?.replicas;
	const isScaling = after !== undefined && before !== after;
	return isScaling ? `scale=${after}` : `set ${name}`;
}
