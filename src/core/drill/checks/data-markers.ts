import { absolutePath } from '../../sim/fs/paths.ts';
import type { TaskSummary } from '../../trace-events.ts';
import { shellQuote } from '../../formats/shell-quote.ts';
import type { SwarmCopy, Steps } from './swarm-copy.ts';
import { finding, type DrillFinding } from '../report.ts';
import { sourcesIn, type DataMount, type Service } from '../stack/services.ts';
import type { StackFile } from '../stack/stack-file.ts';

const CAUSES = { volume: 'volumeStays', bind: 'folderStays', anonymous: 'noVolume' } as const;

export function lineOfMount(file: StackFile, { name, config }: Service, mount: DataMount): number {
	const setting = mount.file?.setting;
	if (setting !== undefined) return file.lineOf(name, setting === 'command' ? setting : 'environment', setting);
	const index = config.volumes?.findIndex(({ target }) => target === mount.target) ?? -1;
	return file.lineOf(name, index < 0 ? 'image' : `volumes.${index}`);
}

/** Returns the mount's name as written in the stack file, so a relative path stays relative. */
export function nameOfMount({ config: { volumes = [] }, written }: Service, mount: DataMount): string {
	if (mount.type === 'anonymous') return mount.file?.setting ?? mount.target;
	return sourcesIn(written)[volumes.findIndex(({ target }) => target === mount.target)]!;
}

/**
 * Detects data loss: writes a marker file to each of a service's data mounts, and later looks for it in the replacement
 * tasks.
 */
export class DataMarkers {
	/** Maps the name of each marked task to its node. */
	private readonly nodes = new Map<string, string>();
	private readonly text: string;

	constructor(
		private readonly copy: SwarmCopy,
		private readonly service: Service
	) {
		this.text = `The drill left this here after ${copy.now} ms.\n`;
		for (const { task, path } of this.places()) {
			this.nodes.set(task.name, copy.nodeOf(task));
			copy.world.writeFile(copy.nodeOf(task), path, this.text);
		}
	}

	lost(file: StackFile): DrillFinding[] {
		const { copy, service, nodes } = this;
		const lost = new Map<DataMount, DrillFinding>();
		for (const { task, mount, path } of this.places()) {
			const node = copy.nodeOf(task);
			if (!nodes.has(task.name) || copy.world.readFile(node, path) === this.text) continue;
			const line = lineOfMount(file, service, mount);
			const detail = mount.type === 'anonymous' ? (mount.file?.written ?? '') : nodes.get(task.name)!;
			const facts = { service: service.name, node, name: nameOfMount(service, mount), detail };
			// With several replicas, only report an error if the volume is known to hold data that the service doesn't
			// replicate itself.
			const isLoss = mount.matters && (nodes.size === 1 || (mount.isCertain && !service.mayReplicate));
			lost.set(mount, finding(CAUSES[mount.type], isLoss ? 'error' : 'warning', line, facts));
		}
		// Merge the findings for a service's volumes, because one placement constraint fixes them all. Anonymous volumes
		// are reported separately.
		const all = [...lost.values()].sort((a, b) => a.level.localeCompare(b.level));
		return [true, false].flatMap((isAnonymous) => {
			const [first, ...others] = all.filter(({ cause }) => (cause === 'noVolume') === isAnonymous);
			return first ? [{ ...first, count: others.length }] : [];
		});
	}

	private places(): { task: TaskSummary; mount: DataMount; path: string }[] {
		const { copy, service } = this;
		return copy.running(service.name).flatMap((task) =>
			service.data.flatMap((mount) => {
				const name = copy
					.containerOf(task)
					?.mounts?.find(({ target }) => target === absolutePath('/', mount.target))?.name;
				if (name === undefined) return [];
				const device = copy.world.machine(copy.nodeOf(task)).files;
				const folder = name.startsWith('/') ? name : `/var/lib/docker/volumes/${name}/_data`;
				return device.isDirectory(folder) ? [{ task, mount, path: `${folder}/.drill-${task.name}` }] : [];
			})
		);
	}
}

/** Writes sample data to a database, so that the diagrams show where its data is. This doesn't affect the findings. */
export function* seedDatabase(copy: SwarmCopy, service: Service): Steps<void> {
	const [task] = copy.running(service.name);
	const line = service.data.length > 0 ? seedCommand(service) : undefined;
	if (task && line !== undefined)
		yield* copy.run(`docker exec ${task.containerId.slice(0, 12)} sh -c ${shellQuote(line)}`, copy.nodeOf(task));
}

function seedCommand({ image, config: { environment } }: Service): string | undefined {
	const table = "'create table drill (n int)'";
	if (image.database === 'redis') return 'redis-cli set drill 1 && redis-cli save';
	if (image.database === 'postgres') return `psql -U "\${POSTGRES_USER:-postgres}" -d postgres -c ${table}`;
	if (image.database !== 'mysql') return undefined;
	const setting = (name: string): string | undefined => {
		const key = [...(environment?.keys() ?? [])].find((one) =>
			new RegExp(`^(MYSQL|MARIADB)_${name}(_FILE)?$`).test(one)
		);
		return key && (key.endsWith('_FILE') ? `"$(cat "$${key}")"` : `"$${key}"`);
	};
	const [user, password, database, root] = ['USER', 'PASSWORD', 'DATABASE', 'ROOT_PASSWORD'].map(setting);
	const client = '$(command -v mariadb || echo mysql)';
	if (user && password && database) return `${client} -u${user} -p${password} ${database} -e ${table}`;
	return `${client} ${root ? `-p${root} ` : ''}-e 'create database drill; create table drill.drill (n int)'`;
}
