import type { SwarmCopy } from './swarm-copy.ts';
import type { Service } from '../stack/services.ts';
import type { Setup } from '../setup/setup.ts';
import type { Site } from '../stack/sites.ts';
import type { StackFile } from '../stack/stack-file.ts';

/** A swarm on which the stack is running, ready for a test. */
export interface DeployedStack {
	copy: SwarmCopy;
	file: StackFile;
	setup: Setup;
	/** The services that have started. */
	services: readonly Service[];
	sites: readonly Site[];
}

/** Measures each service's downtime: the time during which it has no running task. */
export class DowntimeTracker {
	private readonly since = new Map<string, number>();
	private readonly ended = new Map<string, number>();
	readonly stop: () => void;

	constructor(
		private readonly copy: SwarmCopy,
		services: readonly Service[]
	) {
		this.stop = copy.world.sim.trace.listen(({ type }) => {
			if (type !== 'container' && type !== 'task.state' && type !== 'machine') return;
			for (const { name } of services) {
				if (copy.running(name).length === 0) this.since.set(name, this.since.get(name) ?? copy.now);
				else if (this.since.has(name)) {
					this.ended.set(name, this.ms(name));
					this.since.delete(name);
				}
			}
		});
	}

	/** Returns the service's total downtime, rounded up to whole seconds. */
	seconds({ name }: Service): number {
		return Math.ceil(this.ms(name) / 1000);
	}

	private ms(name: string): number {
		return (this.ended.get(name) ?? 0) + this.copy.now - (this.since.get(name) ?? this.copy.now);
	}
}
