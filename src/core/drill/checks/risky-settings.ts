// Warnings about settings whose harm none of the drill's tests can show.
import { finding, type DrillFinding } from '../report.ts';
import { looksLikeServer } from '../stack/roles.ts';
import type { Service } from '../stack/services.ts';
import type { StackFile } from '../stack/stack-file.ts';

/** Ports that give away a database in any image: SQL Server, Oracle, MySQL, PostgreSQL, Redis, Cassandra, Memcached and so on. */
const DATABASE_PORTS = [1433, 1521, 2379, 3306, 5432, 5984, 6379, 6432, 7687, 9042, 11_211, 26_257, 27_017, 33_060];
/** Ports of ZooKeeper, Qdrant, Neo4j, InfluxDB, ClickHouse, Solr, Elasticsearch and others, which other programs use too. */
const AMBIGUOUS_PORTS = [2181, 6333, 7474, 8086, 8091, 8123, 8529, 8983, 9200, 9300, 28_015];

/** @param up the services that have started, and are still running */
export function checkRiskySettings(
	file: StackFile,
	services: readonly Service[],
	up: readonly Service[]
): DrillFinding[] {
	return services
		.filter(({ config, isJob }) => !isJob && config.deploy?.replicas !== 0)
		.flatMap((service) => [
			...checkPorts(file, service),
			...(isServer(service, up.includes(service)) ? checkRestarts(file, service) : [])
		]);
}

function checkPorts(file: StackFile, { name, config, image }: Service): DrillFinding[] {
	const { database, knows, isWeb } = image;
	// A proxy in front of a database may limit who gets through.
	if (!database && knows === 'program' && isWeb) return [];
	const open = (config.ports ?? []).filter(
		({ target = 0 }) =>
			DATABASE_PORTS.includes(target) ||
			(database === 'other' ? AMBIGUOUS_PORTS.includes(target) : database !== undefined)
	);
	const port = open.find(({ mode }) => mode !== 'host') ?? open[0];
	if (!port) return [];
	const cause = port.mode === 'host' ? 'openOnNode' : 'openEverywhere';
	return [finding(cause, 'warning', file.lineOf(name, 'ports'), { service: name, name: String(port.target) })];
}

/** Returns true if something shows that a service is meant to keep running. A limited restart policy is right for a job. */
function isServer({ name, config, image, hints }: Service, isUp: boolean): boolean {
	return (
		hints.job === false ||
		looksLikeServer(name, config, isUp && (image.knows !== 'nothing' || image.database !== undefined))
	);
}

function checkRestarts(file: StackFile, { name, config, written }: Service): DrillFinding[] {
	const policy = config.deploy?.restart_policy;
	// Without a restart policy, Docker turns `restart: on-failure` into one.
	const condition = policy ? policy.condition : /^on-failure/.exec(String(written['restart']))?.[0];
	const lineOf = (key: string): number => file.lineOf(name, policy ? `deploy.restart_policy.${key}` : 'restart');
	if (condition === 'on-failure') return [finding('onlyOnFailure', 'warning', lineOf('condition'), { service: name })];
	if (condition === 'none') return [finding('neverRestarts', 'warning', lineOf('condition'), { service: name })];
	if (policy?.max_attempts && !policy.window)
		return [finding('restartsRunOut', 'warning', lineOf('max_attempts'), { service: name })];
	return [];
}
