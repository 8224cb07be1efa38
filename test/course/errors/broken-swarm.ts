// Builds the damaged swarms that broken-swarms.yaml describes, and checks whether they've been repaired.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { ScriptedSwarm } from './scripted-swarm.ts';

export interface Damage {
	name: string;
	managers: number;
	workers?: number;
	addresses?: 2;
	autolock?: true;
	daysAgo?: number;
	lost?: string[];
	damage?: string;
	stops?: string;
}

const FILE = 'test/course/errors/broken-swarms.yaml';
export const DAMAGES = parse(readFileSync(FILE, 'utf8')) as Damage[];

export class BrokenSwarm extends ScriptedSwarm {
	constructor({ managers, workers = 0, addresses, autolock, daysAgo, lost = [], damage = '' }: Damage) {
		const machines = numberedMachines(managers, workers).map((machine) =>
			addresses ? { ...machine, public: `203.0.113.${machine.host}` } : machine
		);
		super({ machines, formed: false, network: '192.168.1.' }, 2);
		const names = machines.map(({ name }) => name);
		this.machines = names.filter((name) => !lost.includes(name));
		const onAll = (command: string): string[] => (daysAgo ? names.map((name) => `${name}$ ${command}`) : []);
		this.script([
			...onAll(`timedatectl set-ntp false; date -s '${daysAgo} days ago'`),
			`mgr1$ docker swarm init --advertise-addr {{node-address mgr1}} ${autolock ? '--autolock' : ''}`,
			...machines.slice(1).map(({ name, role }) => `${name}$ docker swarm join --token {{${role}-token}} mgr1:2377`),
			'mgr1$ echo 1234 | docker secret create licence -',
			'mgr1$ docker service create -q --name shop --secret licence nginx',
			'# wait 5s'
		]);
		this.unlockKey = this.run('mgr1', 'docker swarm unlock-key -q').output.trim();
		// If the `damage` script runs a command on a lost machine, power that machine off after the script instead of before.
		const isUsed = (name: string): boolean => damage.includes(`${name}$`);
		const powerOff = (name: string): string => `# fault power off ${name}`;
		this.script([
			...onAll('systemctl stop docker.socket docker'),
			...onAll('timedatectl set-ntp true; sleep 5; systemctl start docker'),
			...lost.filter((name) => !isUsed(name)).map(powerOff),
			...damage.split('\n'),
			...lost.filter(isUsed).map(powerOff),
			'# wait 60s'
		]);
	}

	/** Returns the managers that still have the original secret and can update the original service. */
	workingManagers(): string[] {
		return this.machines.filter(
			(name) =>
				this.run(name, 'docker secret inspect licence && docker service update -d --label-add a=b shop').code === 0
		);
	}

	/** Returns the machines that have a manager's data, but can't manage the swarm, or whose clock is wrong. */
	troubled(): string[] {
		const working = this.workingManagers();
		return this.machines.filter((name) => {
			const { output } = this.run(name, 'timedatectl; docker info; ls /var/lib/docker/swarm');
			const isStuck = /^raft$/m.test(output) ? !working.includes(name) : /Swarm: (error|pending|locked)/.test(output);
			return isStuck || output.includes('synchronized: no');
		});
	}
}
