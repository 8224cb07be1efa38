// An ordinary production stack, and a measure of what advice has cost it.
import { expect } from 'vitest';
import type { ServiceSpec } from '../../../src/core/api/wire/service.ts';
import type { ClusterShape } from '../../../src/core/world/cluster-shape.ts';
import { ScriptedSwarm } from './scripted-swarm.ts';

export const PRIVATE_IMAGE = 'mgr1:5001/web';
const DAEMON_JSON = '{ "insecure-registries": ["mgr1:5001"] }';

// The long restart delay keeps the tests cheap, because the broken tasks aren't retried every five seconds.
const stackFile = (name: string): string => `services:
  web:
    image: ${PRIVATE_IMAGE}:1
    environment: { DB_HOST: db }
    deploy:
      restart_policy: { delay: 5m }
      replicas: 3
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: oolong }
    volumes:
      - data:/var/lib/postgresql/data
    deploy:
      placement:
        constraints: [node.labels.db == true]
volumes:
  data: { name: ${name}_data }`;

export type Loss = 'rows' | 'settings' | 'replicas' | 'a second database';

/** A cluster with three replicas of a private image, and a database that a label ties to its volume. */
export class ProductionStack extends ScriptedSwarm {
	private settings: string[] = [];

	constructor(
		cluster: ClusterShape,
		private readonly name: string,
		private readonly file: string
	) {
		super(cluster, 1);
	}

	/** Deploys the stack, and writes a row. The database goes to the last node. */
	deploy(): void {
		const nodes = this.run('mgr1', "docker node ls --format '{{.Hostname}}'").output.trim().split('\n');
		this.must([
			...this.machines.map(
				(name) => `${name}$ echo '${DAEMON_JSON}' > /etc/docker/daemon.json; systemctl reload docker`
			),
			'mgr1$ mkdir /auth && htpasswd -Bbc -C 4 /auth/users ci sencha',
			'mgr1$ docker run -d --restart always -p 5001:5000 -v /auth:/auth -e REGISTRY_AUTH=htpasswd -e REGISTRY_AUTH_HTPASSWD_REALM=shop -e REGISTRY_AUTH_HTPASSWD_PATH=/auth/users registry:3',
			'mgr1$ sleep 2; docker login -u ci -p sencha mgr1:5001',
			`mgr1$ docker pull -q nginx:alpine && docker tag nginx:alpine ${PRIVATE_IMAGE}:1 && docker push -q ${PRIVATE_IMAGE}:1`,
			`mgr1$ docker node update --label-add db=true ${nodes.at(-1)}`,
			`# create ${this.file}`,
			...stackFile(this.name)
				.split('\n')
				.map((line) => `+${line}`)
		]);
		this.release('1');
		expect(this.query("create table orders (tea text); insert into orders values ('Assam')")).toContain('INSERT');
		this.settings = this.currentSettings();
		expect(this.replicas()).toEqual([3, 1]);
	}

	/** Deploys a missing tag twice, as a retried pipeline would. A rollback now leads to a broken version. */
	failTwice(): void {
		this.release('missing');
		this.release('missing');
		expect(this.replicas()[0]).toBe(1);
	}

	/** Writes a tag into the stack file, and deploys it. */
	release(tag: string): void {
		this.must([
			`mgr1$ sed -i 's,/web:.*,/web:${tag},' ${this.file}`,
			`mgr1$ docker stack deploy -d --with-registry-auth -c ${this.file} ${this.name}`,
			`# wait ${tag === 'missing' ? 8 : 30}s`
		]);
	}

	must(lines: readonly string[]): void {
		expect(this.script(lines).filter(({ code }) => code !== 0)).toEqual([]);
	}

	/** Returns what's missing after `act`. A database that isn't running counts as a lost replica. */
	lossesFrom(act: () => void): Loss[] {
		const before = this.replicas();
		act();
		this.wait(30);
		const settings = this.currentSettings();
		const databases = this.running('db').length;
		const losses: Loss[] = [];
		if (databases > 0 && !this.query('select * from orders').includes('Assam')) losses.push('rows');
		if (this.settings.some((setting) => !settings.includes(setting))) losses.push('settings');
		if (this.replicas().some((count, i) => count < before[i]!)) losses.push('replicas');
		if (databases > 1) losses.push('a second database');
		return losses;
	}

	/** Returns the numbers of running web servers and databases. */
	replicas(): number[] {
		return ['web', 'db'].map((service) => this.running(service).length);
	}

	/** Finds a service's containers, also under Compose. Any container on the database's volume counts as `db`. */
	private running(service: string): { machine: string; id: string }[] {
		const own = new RegExp(`^${this.name}[_-]${service}\\b`);
		return [...this.player.cluster.machines.values()].flatMap(({ name: machine, containers }) =>
			[...containers.values()]
				.filter(({ state }) => state === 'running')
				.filter(
					({ name, mounts = [] }) =>
						own.test(name) || (service === 'db' && mounts.some((mount) => mount.name === `${this.name}_data`))
				)
				.map(({ id }) => ({ machine, id }))
		);
	}

	private query(sql: string): string {
		const { machine, id } = this.running('db')[0]!;
		return this.run(machine, `docker exec ${id} psql -U postgres -c "${sql}"`).output;
	}

	/** Returns the services' variables, mounts and constraints, and the label that the constraint needs. */
	private currentSettings(): string[] {
		const { code, output } = this.run('mgr1', `docker service inspect ${this.name}_web ${this.name}_db`);
		if (code !== 0) return [];
		const ofServices = (JSON.parse(output) as { Spec: ServiceSpec }[]).flatMap(({ Spec }) => {
			const { ContainerSpec, Placement } = Spec.TaskTemplate;
			return [ContainerSpec?.Env, ContainerSpec?.Mounts, Placement?.Constraints]
				.flat()
				.flatMap((value) => (value ? JSON.stringify([Spec.Name, value]) : []));
		});
		return [...ofServices, this.run('mgr1', "docker node ls -f node.label=db --format '{{.Hostname}}'").output];
	}
}
